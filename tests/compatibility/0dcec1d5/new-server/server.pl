# server.pl PORT [--sync]: a placeholder for your server. `PUT /KEY` stores its body, and `GET /KEY` returns it.
# It does not use Faultline, and is written in Perl because every Debian system has Perl.
use strict;
use warnings;
use IO::Select;
use IO::Socket::INET;

my ($port, $syncs) = @ARGV;

sub sync_path {
  my ($path) = @_;
  return unless $syncs;
  open(my $handle, '<', $path) or die "$path: $!";
  $handle->sync or die "$path: $!";
}

# A power loss leaves either the old value or the new one, because a rename is atomic.
sub store {
  my ($key, $value) = @_;
  open(my $file, '>', 'next') or die "next: $!";
  print $file $value;
  close $file or die "next: $!";
  sync_path('next');
  rename 'next', "$key.value" or die "$key.value: $!";
  sync_path('.');
}

# Returns the status and the body, or nothing if the request is still incomplete.
sub respond {
  my ($request) = @_;
  my ($head, $body) = split /\r\n\r\n/, $request, 2;
  return unless defined $body;
  my ($length) = $head =~ /^content-length: *(\d+)/im;
  return if length $body < ($length // 0);
  my ($method, $key) = $head =~ m{^(GET|PUT) /(\w+) } or return ('400 Bad Request', '');
  if ($method eq 'PUT') {
    store($key, $body);
    return ('200 OK', '');
  }
  open(my $file, '<', "$key.value") or return ('404 Not Found', '');
  return ('200 OK', join '', <$file>);
}

$SIG{PIPE} = 'IGNORE';
sync_path('.');  # the server may have been killed between a rename and its sync
my $listener = IO::Socket::INET->new(LocalPort => $port, Listen => 16, ReuseAddr => 1) or die "port $port: $!";
my $sockets = IO::Select->new($listener);
my %received;
while (1) {
  for my $socket ($sockets->can_read) {
    if ($socket == $listener) {
      my $client = $listener->accept or next;
      $received{$client} = '';
      $sockets->add($client);
    } elsif (sysread $socket, $received{$socket}, 4096, length $received{$socket}) {
      my ($status, $body) = respond($received{$socket}) or next;
      $received{$socket} = '';
      syswrite $socket, "HTTP/1.1 $status\r\nContent-Length: " . length($body) . "\r\n\r\n$body";
    } else {
      $sockets->remove($socket);
      delete $received{$socket};
      close $socket;
    }
  }
}
