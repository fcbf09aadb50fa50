# Rewrites a dump of one MySQL or MariaDB database so that an ordinary user can load it into the current database. Rows stay as they are.
use strict;
use warnings;

my $name    = qr/`(?:[^`]|``)*`|'[^']*'|"[^"]*"|[\w.%\$-]+/;
my $comment = qr{(?:/\*!\d+ ?)?};
my ($database, $is_dump, $is_whole, $in_rows, $in_skipped, $in_code, %told);

sub tell_once { print STDERR "$_[0]\n" unless $told{$_[0]}++ }
sub refuse { print STDERR "blocker: $_[0]\n"; exit 1 }

while (<STDIN>) {
    $in_code = $1 ne ';' if /^DELIMITER\s+(\S+)/i;
    $in_rows    ||= !$in_code && /^(?:INSERT|REPLACE)\s/i;
    $in_skipped ||= /^SET \@\@(?:GLOBAL\.GTID_PURGED|SESSION\.SQL_LOG_BIN)|^SET GLOBAL gtid_slave_pos|^CHANGE (?:MASTER|REPLICATION SOURCE) TO/i;
    # Galera holds a transaction in memory, so a table must not be loaded as one.
    $in_skipped ||= !$in_rows && !$in_code && /^SET (?:\@OLD_AUTOCOMMIT=\S+ )?(?:\@\@)?autocommit ?=/i;
    if ($in_rows || $in_skipped) {
        print if $in_rows;
        $in_rows = $in_skipped = 0 if /;\s*$/;
        next;
    }
    $is_dump  ||= /^-- (?:MySQL|MariaDB) dump /;
    $is_whole ||= /^-- Dump completed/;
    if (/^USE\s+($name)\s*;\s*$/i) {
        (my $used = $1) =~ tr/`//d;
        refuse("The dump has several databases, $database and $used. Dump one of them.") if defined $database && $database ne $used;
        $database = $used;
        next;
    }
    next if /^${comment}DROP (?:DATABASE|SCHEMA)\b.*;\s*$/i;
    if (/^CREATE (?:DATABASE|SCHEMA)\b.*;\s*$/i) {
        print "ALTER DATABASE $1;\n" if /((?:CHARACTER SET[ =]+\w+ )?COLLATE[ =]+\w+|CHARACTER SET[ =]+\w+)/i;
        next;
    }
    s/^ALTER DATABASE $name (?=CHARACTER SET)/ALTER DATABASE /;
    tell_once("note: Views, triggers, routines and events now run as the service's user, whatever their DEFINER was.")
        if s/\bDEFINER\s*=\s*$name\@$name//i;
    tell_once("warning: Tables of the engine $1 become InnoDB tables, the only kind that is replicated.")
        if !$in_code && s/^\s*\)\s*ENGINE\s*=\s*\K(MyISAM|Aria|MEMORY|ARCHIVE|CSV)\b(?=.*(?<!\*\/;)$)/InnoDB/i;
    s/ (?:ROW_FORMAT=(?:FIXED|PAGE)|PAGE_CHECKSUM=\d|TRANSACTIONAL=\d)//g if /^\) ENGINE=/;
    print;
}
refuse('The dump is incomplete: it lacks its last line, "Dump completed".') if $is_dump && !$is_whole;
