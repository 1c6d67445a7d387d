# wrong_service.pl KIND [ARGUMENT...]: small services that recover, or fail to, in different ways.
use Socket;

my ($kind, @arguments) = @ARGV;
my $user = $arguments[0] eq 'new' ? $$ : 'ann';
$SIG{PIPE} = 'IGNORE';

sub pause { select undef, undef, undef, $_[0] // 99 }

sub is_restart { !mkdir('started') || syscall 162 }  # sync() returns 0

sub listener {
  my ($port, $type) = (@_, SOCK_STREAM);
  socket my $socket, PF_INET, $type, 0;
  setsockopt $socket, SOL_SOCKET, SO_REUSEADDR, 1;
  bind $socket, pack_sockaddr_in($port, INADDR_ANY) or die "bind: $!";
  listen $socket, 9;
  return $socket;
}

sub connection {
  my ($host, $port) = @_;
  socket my $socket, PF_INET, SOCK_STREAM, 0;
  return connect($socket, pack_sockaddr_in($port, inet_aton($host))) && $socket;
}

sub status_of {
  my ($method, $name) = (@_, $user);
  my $api = connection('api', 80) or return 0;
  syswrite $api, "$method /users/$name HTTP/1.1\r\n\r\n";
  sysread $api, my $response, 99;
  return (split ' ', $response)[1];
}

sub with_database {
  my ($after_outage) = @_;
  my ($metrics, $service) = (listener(9100), listener(80));
  pause 0.1;
  sysread connection('db', 80), my $nothing, 1;
  $after_outage->($service);
  pause;
}

my %kinds = (
  idle => sub { my $service = listener(80); pause },
  exits => sub { with_database sub { exit 0 } },
  closes => sub { with_database sub { close $_[0] } },
  reopens => sub { with_database sub { close $_[0]; pause 3; $_[0] = listener(80) } },
  metrics => sub { my @ports = (listener(9100), is_restart() || listener(80)); pause },
  falters => sub { my @ports = (listener(9100), listener(80)); if (is_restart()) { pause $arguments[0] // 0.1; pop @ports } pause },
  stalls => sub { my $service = listener(80); is_restart() and pause; while (accept my $client, $service) { } },
  accepts => sub { my $service = listener(80); while (accept my $client, $service) { } },
  occupied => sub { my $service = listener(80); accept my $client, $service; pause },
  knocks => sub { while (1) { connection('api', 80); pause 0.5 } },
  moves => sub { my $service = listener(is_restart() ? 81 : 80); pause },
  udp => sub { my $service = is_restart() || listener(53, SOCK_DGRAM); pause },
  ephemeral => sub { my @ports = (listener(80), listener(0)); pause },
  bootstraps => sub { my @ports = (listener(80), listener(81)); pause 0.5; pop @ports; pause },
  job => sub { my $service = listener(80); pause 3 },
  resumes => sub { is_restart() and exit; my $service = listener(80); pause $arguments[0] },
  leads => sub { my @ports = listener(80); pause $arguments[0]; is_restart() or push @ports, listener(2888); pause },
  # The first start handles the result of its write, and runs the given code after the given time.
  writes => sub {
    is_restart() and pause;
    open my $file, '>', 'log';
    syswrite $file, 'record';
    pause $arguments[0];
    eval $arguments[1] or die $@;
  },
  # Stores one user. Its arguments are the status for a duplicate, and that for all requests after a restart.
  users => sub {
    my ($service, $stuck) = (listener(80), is_restart() && $arguments[1]);
    while (accept my $client, $service) {
      sysread $client, my $request, 99;
      pause 0.1;
      my $status = $stuck || ($request =~ /^POST/ ? (mkdir('ann') ? 201 : $arguments[0]) : rmdir('ann') ? 200 : 404);
      syswrite $client, "HTTP/1.1 $status X\r\nContent-Length: 0\r\n\r\n";
    }
  },
  echoes => sub {
    my $service = listener(80);
    while (accept my $client, $service) { syswrite $client, $_ while sysread $client, $_, 99 }
  },
  # Never reconnects to its database, and then refuses requests as it would for a duplicate.
  stale => sub {
    pause 0.1;
    my ($service, $db) = (listener(80), connection('db', 80));
    while (accept my $client, $service) {
      sysread $client, my $request, 99;
      my $is_stored = syswrite($db, "put\n") && sysread $db, my $response, 99;
      my $status = !$is_stored ? 409 : $request =~ /^POST/ ? 201 : 200;
      syswrite $client, "HTTP/1.1 $status X\r\nContent-Length: 0\r\n\r\n";
    }
  },
  tests => sub { $user eq 'ann' or status_of('GET', 'health'); exit !(status_of('POST') == 201 && status_of('DELETE') == 200) });
$kinds{$kind}->();
