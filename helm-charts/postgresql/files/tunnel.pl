# Passes the connections of pgBackRest through an HTTP proxy. pgbackrest.sh writes the bucket's address and the proxy's URL.
use strict;
use IO::Select;
use IO::Socket::IP;
use MIME::Base64;

$SIG{CHLD} = 'IGNORE';
my $listener = IO::Socket::IP->new(LocalAddr => '127.0.0.1:3128', Listen => 32, ReuseAddr => 1) or die "tunnel: $@\n";
while (1) {
  my $client = $listener->accept or next;
  next if fork // next;
  open my $file, '<', $ARGV[0] or die "tunnel: $!\n";
  chomp(my ($target, $url) = <$file>);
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
