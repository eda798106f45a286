# The test image has no shell. `command.pl` pings the server, and `command.pl DATABASE USER PASSWORD ROLE` creates a user.
use IO::Socket::INET;

sub document { my $fields = join '', @_; pack('V', 5 + length $fields) . "$fields\0" }
sub text { "\2$_[0]\0" . pack('V', 1 + length $_[1]) . "$_[1]\0" }

my ($database, $user, $password, $role) = (@ARGV, 'admin');
my @command = $user
  ? (text('createUser', $user), text('pwd', $password), "\4roles\0" . document(text(0, $role)))
  : "\20ping\0" . pack('V', 1);
my $body = document(@command, text('$db', $database));
my $server = IO::Socket::INET->new('127.0.0.1:27017') or die "$!\n";
print $server pack('V5C', 21 + length $body, 1, 0, 2013, 0, 0), $body;
read($server, my $size, 4) == 4 or die "no reply\n";
read($server, my $reply, unpack('V', $size) - 4);
die "$1\n" if $reply =~ /errmsg\0.{4}([^\0]*)/s;
