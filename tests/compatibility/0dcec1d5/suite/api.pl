# After a restart, this server finds its own stale lock, and responds with the wrong body.
use IO::Socket::INET;

my $body = -e 'lock' ? 'no' : 'ok';
open(my $lock, '>', 'lock') or die "lock: $!";
my $listener = IO::Socket::INET->new(LocalPort => 8080, Listen => 16, ReuseAddr => 1) or die "listen: $!";
while (my $client = $listener->accept) {
  sysread $client, my $request, 4096;
  syswrite $client, "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n$body";
  close $client;
}
