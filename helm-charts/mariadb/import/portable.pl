# Rewrites a dump of one MySQL or MariaDB database so that an ordinary user can load it into the current database. Rows stay as they are.
# With the argument schema it leaves the rows out, unless another program wrote the file, whose statements may end anywhere.
# What the user must know goes to standard error, as do facts for settings.pl.
use strict;
use warnings;

my $name    = qr/`(?:[^`]|``)*`|'[^']*'|"[^"]*"|[\w.%\$-]+/;
my $comment = qr{(?:/\*!\d+ ?)?};
my ($database, $is_dump, $is_whole, $in_rows, $in_skipped, $in_code, %told);
my ($printed, $created_at) = (0);
my ($table, $definer, $last_definer, %objects_of);
my $wants_rows = "@ARGV" ne 'schema';

sub tell_once { print STDERR "$_[0]\n" unless $told{$_[0]}++ }
sub emit { print @_; $printed++ }
sub refuse { print STDERR "blocker: $_[0]\n"; exit 1 }

# Removes a DEFINER, and remembers what ran with its rights. The name of a view follows on the next line.
sub note_definer {
    $definer = $1 if s/\bDEFINER\s*=\s*($name\@$name)//i;
    if (defined $definer && /SQL SECURITY INVOKER.*?(?:\bVIEW\b|$)/i) { undef $definer }
    elsif (defined $definer && /\b(VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|PACKAGE(?: BODY)?)\s+(?:IF NOT EXISTS\s+)?((?:$name)(?:\.(?:$name))?)/i) {
        push @{ $objects_of{$definer} }, "\L$1\E $2";
        ($last_definer, $definer) = ($definer, undef);
    }
    elsif (defined $last_definer && /^    SQL SECURITY INVOKER$/) { pop @{ $objects_of{$last_definer} }; undef $last_definer }
    tell_once("events\t1") if m{^/\*!50106 CREATE\b|^CREATE\s+EVENT\b}i;
}

# Tells in which line of the output an object's statement begins, since an error names only the line.
sub note_object {
    $created_at = $printed + 1 if /^${comment}CREATE\b/i;
    return unless defined $created_at && /\b(TABLE|VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT)\s+(?:IF NOT EXISTS\s+)?($name)/i;
    print STDERR "object\t$created_at\t\L$1\E $2\n";
    undef $created_at;
}

# MariaDB skips the comments in which MySQL 8 writes its newer clauses.
sub translate_column {
    my ($column) = /^  ($name)/ or return;
    if (m{/\*!80023 INVISIBLE \*/} && /NOT NULL/ && !/ DEFAULT | AUTO_INCREMENT | GENERATED /) {
        tell_once("warning: The invisible column $table.$column becomes visible, since it has no default. Give it one at the source.");
    } else { s{/\*!80023 INVISIBLE \*/}{INVISIBLE} }
    s{/\*!80000 INVISIBLE \*/}{IGNORED};
    s/^  (?:$name) \Kgeomcollection\b/geometrycollection/;
    tell_once("warning: A CHECK of $table that is NOT ENFORCED is enforced here. Drop it at the source if rows may break it.") if m{/\*!80016 NOT ENFORCED};
    tell_once("warning: $table.$column takes any SRID here, and MariaDB computes on a plane, with the longitude first. Test your spatial queries.")
        if m{/\*!80003 SRID [1-9]};
    tell_once('warning: JSON columns become text that is checked to be JSON. It is compared and sorted as text, and not normalized. '
        . 'Write JSON_EXTRACT and JSON_VALUE for -> and ->>.') if /^  (?:$name) json\b/;
    tell_once("warning: A vector in $table.$column whose norm is above 1.8e19 becomes zeros, since MariaDB cannot store it. Scale such vectors at the source.")
        if /^  (?:$name) vector\(/;
    tell_once("warning: The default of the FLOAT column $table.$column has six digits in a dump. If it has more at the source, set it again with ALTER TABLE.")
        if /^  (?:$name) float (?:unsigned )?(?:NOT NULL )?DEFAULT '?-?[0.]*(?:\d\.?){6}/;
}

while (<STDIN>) {
    $in_code = $1 ne ';' if /^DELIMITER\s+(\S+)/i;
    $in_rows    ||= !$in_code && /^(?:INSERT|REPLACE)\s/i;
    $in_skipped ||= /^SET \@\@(?:GLOBAL\.GTID_PURGED|SESSION\.SQL_LOG_BIN)|^SET GLOBAL gtid_slave_pos|^CHANGE (?:MASTER|REPLICATION SOURCE) TO/i;
    # Galera holds a transaction in memory, so a table must not be loaded as one.
    $in_skipped ||= !$in_rows && !$in_code && /^SET (?:\@OLD_AUTOCOMMIT=\S+ )?(?:\@\@)?autocommit ?=/i;
    if ($in_rows || $in_skipped) {
        emit($wants_rows || !$is_dump ? $_ : "\n") if $in_rows;  # an error names the same line either way
        $in_rows = $in_skipped = 0 if /;\s*$/;
        next;
    }
    $is_dump  ||= /^-- (?:MySQL|MariaDB) dump /;
    $is_whole = 0 if /^-- (?:MySQL|MariaDB) dump /;
    $is_whole ||= /^-- Dump completed/;
    if (my ($version) = /^-- (?:Server version:?\s+|MySQL dump .* Distrib )(\d[\w.-]*)/) {
        tell_once("version\t$version");
        my $is_mysql_8 = $version !~ /MariaDB|^[1-7]\./i;
        emit("SET character_set_collations = '", $is_mysql_8 ? 'utf8mb4=utf8mb4_0900_ai_ci' : '', "';\n");
        next;
    }
    if (/^USE\s+($name)\s*;\s*$/i) {
        (my $used = $1) =~ tr/`//d;
        refuse("The dump has several databases, $database and $used. Dump one of them.") if defined $database && $database ne $used;
        $database = $used;
        next;
    }
    next if /^${comment}DROP (?:DATABASE|SCHEMA)\b.*;\s*$/i;
    if (/^CREATE (?:DATABASE|SCHEMA)\b.*;\s*$/i) {
        emit("ALTER DATABASE $1;\n") if /((?:CHARACTER SET[ =]+\w+ )?COLLATE[ =]+\w+|CHARACTER SET[ =]+\w+)/i;
        next;
    }
    s/^ALTER DATABASE $name (?=CHARACTER SET)/ALTER DATABASE /;
    note_definer();
    note_object();
    $table = $1 if /^CREATE TABLE (?:IF NOT EXISTS )?($name)/i;
    translate_column() if !$in_code && /^  \S/ && defined $table;
    s/TIME_TRUNCATE_FRACTIONAL,?// if /^${comment}SET sql_mode\b/;
    tell_once("warning: Tables of the engine $1 become InnoDB tables, the only kind that is replicated.")
        if !$in_code && s/^\s*\)\s*ENGINE\s*=\s*\K(MyISAM|Aria|MEMORY|ARCHIVE|CSV)\b(?=.*(?<!\*\/;)$)/InnoDB/i;
    s/ (?:ROW_FORMAT=(?:FIXED|PAGE)|PAGE_CHECKSUM=\d|TRANSACTIONAL=\d)//g if /^\) ENGINE=/;
    emit($_);
}
refuse('The dump is incomplete: it lacks its last line, "Dump completed".') if $is_dump && !$is_whole;
for my $account (sort grep { @{ $objects_of{$_} } } keys %objects_of) {
    my @objects = @{ $objects_of{$account} };
    my $listed  = join(', ', splice @objects, 0, 12) . (@objects ? ' and ' . @objects . ' more' : '');
    tell_once("warning: What ran as $account runs as the service's user, who has all rights in the database. If that account had fewer, "
        . "create these again as admin, with a DEFINER that has those rights, before other users reach them: $listed.");
}
