# Dumps rows exactly, which mariadb-dump does not: it rounds FLOAT to six digits, and converts all text to Unicode.
#   queries  reads the tables and columns that verbs.sh lists, and prints the queries for their rows.
#   inserts  reads the client's answers to those queries, and prints them as SQL with a line for each row.
# Of mariadb-dump's options, which may follow, it heeds --dump-history and --databases.
use strict;
use warnings;

my ($statement_bytes, $piece_bytes) = (1_000_000, 65_536);
my %unescaped = (0 => "\0", t => "\t", n => "\n", '\\' => '\\');

sub quoted_name { '`' . pack('H*', $_[0]) =~ s/`/``/gr . '`' }
sub quoted_text { "CONCAT('''', REPLACE($_[0], '''', ''''''), '''')" }

# Returns what to select, so that the client prints a literal. It escapes backslashes, tabs and line ends as SQL does.
sub literal {
    my ($name, $type, $charset) = @_;
    return $name if $type =~ /^(?:(?:tiny|small|medium|big)?int|decimal|year)$/;
    return "CAST($name AS UNSIGNED)" if $type eq 'bit';
    return "$name * 1e0" if $type =~ /^(?:float|double)$/;  # not in CONCAT, where MySQL drops the last digits of some
    return "CONCAT('''', $name, '''')" if $type =~ /^(?:date|time|datetime|timestamp|uuid|inet[46])$/;
    my $is_text = $type eq 'json' || $charset =~ /^(?:utf8|latin1)/;
    return "IF($name + 0 = 0, '0', " . ($is_text ? quoted_text($name) : "$name + 0") . ')' if $type eq 'enum';
    return quoted_text($name) if $is_text;
    # The server's HEX is limited by max_allowed_packet, so bytes arrive as they are, after a mark and whether they are NULL.
    return "'x', ISNULL($name), " . ($type =~ /blob|binary/ ? $name : "CAST($name AS BINARY)");
}

# Before MariaDB 11.5, a current row of a system-versioned table ended in 2038.
sub row_end { "IF($_[0] = '2038-01-19 03:14:07.999999', '2106-02-07 06:28:15.999999', $_[0])" }

sub print_table_queries {
    my ($table, $kind, $columns, $wants_history) = @_;
    if ($kind eq 'SEQUENCE') {
        printf "SELECT 'sql', CONCAT('%s', HEX(CONCAT(next_not_cached_value, ', 0);'))) FROM %s;\n", unpack('H*', "DO SETVAL($table, "), $table;
        return;
    }
    my @stored = grep { !$_->{generated} } @$columns;
    my @period = grep { $_->{generated} =~ /^ROW / } @$columns;
    my $has_history = $wants_history && $kind eq 'SYSTEM VERSIONED' && !grep { $_->{type} ne 'timestamp' } @period;
    if ($has_history) {
        push @stored, @period ? @period : map { { name => "row_\L$_", type => 'timestamp', generated => "ROW $_" } } qw(START END);
    }
    my $names = join ', ', map { $_->{name} } @stored;
    my @literals = map { literal($_->{generated} eq 'ROW END' ? row_end($_->{name}) : $_->{name}, $_->{type}, $_->{charset}) } @stored;
    printf "SELECT 'insert', '%s';\n", unpack 'H*', "INSERT INTO $table ($names) VALUES";
    printf "SELECT %s FROM %s%s;\n", join(', ', "''", @literals), $table, $has_history ? ' FOR SYSTEM_TIME ALL' : '';
}

sub queries {
    my ($wants_history) = @_;
    my (%kinds, %columns);
    while (<STDIN>) {
        chomp;
        my ($database, $table, $position, $type, $name, $charset, $generated) = split /\t/, $_, -1;
        if ($position) {
            $columns{$database}{$table}[$position - 1] = { name => quoted_name($name), type => $type, charset => $charset, generated => $generated };
        } else { $kinds{$database}{$table} = $type }
    }
    print "SET sql_mode = '', time_zone = '+00:00', sql_select_limit = 18446744073709551615, sql_big_selects = 1, net_write_timeout = 86400",
        " /*M! , max_statement_time = 0 */ /*!50708 , max_execution_time = 0 */;\n",
        "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ; START TRANSACTION WITH CONSISTENT SNAPSHOT; SAVEPOINT unlocked; SELECT 'begun';\n";
    for my $database (sort keys %kinds) {
        my $use = 'USE ' . quoted_name($database) . ';';
        printf "%s\nSELECT 'use', '%s';\n", $use, unpack 'H*', $use;
        for my $table (sort keys %{ $kinds{$database} }) {
            print_table_queries(quoted_name($table), $kinds{$database}{$table}, $columns{$database}{$table}, $wants_history);
            print "ROLLBACK TO SAVEPOINT unlocked;\n";
        }
    }
}

# Prints the values of the row in $_. It takes them in pieces, since copies of a large one would fill the memory.
sub print_values {
    my $start = 0;
    while (1) {
        my $mark = index $_, "\tx\t", $start;
        my $end  = $mark < 0 ? length : $mark;
        for (my $at = $start || 1; $at < $end; $at += $piece_bytes) {
            print substr($_, $at, $end - $at < $piece_bytes ? $end - $at : $piece_bytes) =~ tr/\t/,/r =~ s/\r/\\r/gr;
        }
        return if $mark < 0;
        my $is_null = substr $_, $mark + 3, 1;
        $start = index $_, "\t", $mark + 5;
        $start = length if $start < 0;
        print $mark ? ',' : '', $is_null ? 'NULL' : "x'";
        next if $is_null;
        for (my $at = $mark + 5; $at < $start;) {
            my $piece = substr $_, $at, $start - $at < $piece_bytes ? $start - $at : $piece_bytes;
            chop $piece if substr($piece, -1) eq '\\' && $piece =~ s/\\.//gr =~ /\\\z/;  # half of an escape
            $at += length $piece;
            print unpack 'H*', $piece =~ s/\\(.)/$unescaped{$1}/gr;
        }
        print "'";
    }
}

sub inserts {
    my ($names_databases) = @_;
    my ($insert, $bytes) = ('', 0);
    print "SET NAMES utf8mb4;\n",
        "SET \@rows_mode = \@\@sql_mode, \@rows_zone = \@\@time_zone, \@rows_keys = \@\@foreign_key_checks;\n",
        "SET sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES', time_zone = '+00:00', foreign_key_checks = 0",
        " /*M!101100 , system_versioning_insert_history = 1 */;\n";
    while (<STDIN>) {
        chop;
        if (ord == 9 || $_ eq '') {
            if ($bytes && $bytes + length > $statement_bytes) { print ";\n"; $bytes = 0 }
            print $bytes ? ",\n(" : "$insert\n(";
            print_values() if length;
            print ')';
            $bytes += 3 + length;
            next;
        }
        next if /^(?:Note|Warning) \(Code (?!1301)/;  # 1301: the server has answered NULL for a value that is too long
        my ($kind, $hex) = /^(insert|use|sql)\t([0-9a-f]+)$/i or die "A value cannot be dumped exactly. " . substr($_, 0, 200) . "\n";
        print ";\n" if $bytes;
        $bytes = 0;
        if ($kind eq 'insert') { $insert = pack 'H*', $hex }
        elsif ($kind eq 'sql' || $names_databases) { print pack('H*', $hex), "\n" }
    }
    print ";\n" if $bytes;
    print "SET sql_mode = \@rows_mode, time_zone = \@rows_zone, foreign_key_checks = \@rows_keys /*M!101100 , system_versioning_insert_history = 0 */;\n";
}

my ($step, @options) = @ARGV;
my %has = map { $_ => 1 } @options;
$step eq 'queries' ? queries($has{'--dump-history'}) : inserts($has{'--databases'});
