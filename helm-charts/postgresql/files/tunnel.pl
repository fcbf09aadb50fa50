# Passes the connections of pgBackRest through an HTTP proxy. pgbackrest.sh writes the proxy's URL, and the addresses
# to which the ports 3128 and 3129 lead: the bucket, and the service that gives out the keys of a role.
use strict;
use IO::Select;
use IO::Socket::IP;
use MIME::Base64;

$SIG{CHLD} = 'IGNORE';
my $listeners = IO::Select->new(map { IO::Socket::IP->new(LocalAddr => "127.0.0.1:$_", Listen => 32, ReuseAddr => 1) or die "tunnel: $@\n" } 3128, 3129);
while (1) {
  my ($listener) = $listeners->can_read or next;
  my $client = $listener->accept or next;
  next if fork // next;
  open my $file, '<', $ARGV[0] or die "tunnel: $!\n";
  chomp(my ($url, @targets) = <$file>);
  my $target = $targets[$listener->sockport - 3128];
  my ($login, $address) = $url =~ m{^http://(?:(.*)@)?([^/]+)} or die "tunnel: the proxy's URL must begin with http://\n";
  my $proxy = IO::Socket::IP->new(PeerAddr => $address, PeerPort => 80, Timeout => 10) or die "tunnel: $address: $@\n";
  my $header = $login ? 'Proxy-Authorization: Basic ' . encode_base64($login =~ s/%(..)/chr hex $1/ger, '') . "\r\n" : '';
  print $proxy "CONNECT $target HTTP/1.1\r\nHost: $target\r\n$header\r\n";
  my $response = '';
  1 while $response !~ /\r\n\r\n$/ and sysread $proxy, $response, 1, length $response;
  $response =~ m{^\S+ 2} or die 'tunnel: the proxy answered ', (split /\r/, $response)[0], "\n";
  my $both = IO::Select->new($client, $proxy);
  while (my ($from) = $both->can_read) {
    sysread $from, my $data, 1 << 16 or last;
    print { $from == $client ? $proxy : $client } $data or last;
  }
  exit;
}
