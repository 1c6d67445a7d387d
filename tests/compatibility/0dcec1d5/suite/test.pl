use IO::Socket::INET;

my $server = IO::Socket::INET->new('127.0.0.1:8080') or exit 1;
syswrite $server, "GET /status HTTP/1.1\r\nHost: api\r\n\r\n";
sysread $server, my $response, 4096;
exit($response =~ /ok$/ ? 0 : 1);
