# Reads the source's variables as lines of NAME and VALUE, and prints those that make this service behave like it.
# What cannot be carried over goes to standard error. Of a file only the version is known, whose defaults then apply.
use strict;
use warnings;

my %source = map { chomp; split /\t/, $_, 2 } grep {/\t/} <STDIN>;
my $is_live = exists $source{sql_mode};
my ($major, $minor) = ($source{version} // '') =~ /^(?:5\.5\.5-)?(\d+)\.(\d+)/;
my $release  = $major ? $major * 100 + $minor : 0;
my $is_mysql = $release && $source{version} !~ /MariaDB/i;
my %carried;

sub warning { print STDERR "warning: @_\n" }

if (!$is_live) {
    warning "A file does not have its server's settings, so this service gets the defaults of its version. If the source has another time_zone or sql_mode,",
        'set default_time_zone or sql_mode in settings.extra.';
    $source{innodb_snapshot_isolation} = 'ON' if !$is_mysql && $release >= 1106;
    $source{character_set_collations} = undef if !$release || !$is_mysql && $release >= 1105;
    $source{event_scheduler} = 'ON' if $is_mysql && $release >= 800;
    $source{sql_mode} = 'ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION'
        if $is_mysql && $release >= 507;
}

$carried{$_} = $source{$_} for qw(block_encryption_mode default_week_format div_precision_increment explicit_defaults_for_timestamp
    innodb_lock_wait_timeout lc_time_names sql_mode time_zone);
$carried{transaction_isolation} = $source{transaction_isolation} // $source{tx_isolation};
# With it, an update of a row that has changed since the transaction's first read fails with error 1020.
$carried{innodb_snapshot_isolation} = $source{innodb_snapshot_isolation} // 'OFF';
$carried{character_set_collations} = exists $source{character_set_collations} ? $source{character_set_collations}
    : $is_mysql && $release >= 800 ? 'utf8mb4=' . ($source{default_collation_for_utf8mb4} // 'utf8mb4_0900_ai_ci') : '';

if (($source{event_scheduler} // '') eq 'ON') { $carried{event_scheduler} = 'ON' }
elsif ($source{events}) { warning 'The events are imported, but do not run. To run them, set event_scheduler to ON in settings.extra.' }

if ($is_mysql && defined $carried{sql_mode}) {
    my %modes = map { $_ => 1 } split /,/, $carried{sql_mode};
    $modes{NO_AUTO_CREATE_USER} = 1 if $release >= 800;  # its GRANT never creates a user
    $modes{TIME_ROUND_FRACTIONAL} = 1 unless delete $modes{TIME_TRUNCATE_FRACTIONAL};
    warning "ONLY_FULL_GROUP_BY is left out of sql_mode: MariaDB's would refuse a column that depends on the grouped key, which MySQL accepts.",
        'Queries that MySQL refuses for their grouping run here. To refuse both kinds, set sql_mode in settings.extra.'
        if delete $modes{ONLY_FULL_GROUP_BY};
    $carried{sql_mode} = join ',', sort keys %modes;
}

if (($carried{time_zone} // '') eq 'SYSTEM') {
    $carried{time_zone} = $source{utc_offset};
    warning "The source has the time zone of its machine, $source{system_time_zone}. This service gets its present offset, $source{utc_offset},",
        "without daylight saving time. Set default_time_zone in settings.extra to the zone's name, such as Europe/Berlin."
        if $source{system_time_zone} ne 'UTC';
}

warning 'The source ignores the case of table names, and this service does not. Write each name in your SQL as SHOW TABLES prints it.'
    if $source{lower_case_table_names};
warning 'The source gives new tables an invisible primary key, and this service does not. Declare a primary key in each table that you create.'
    if ($source{sql_generate_invisible_primary_key} // '') eq 'ON';
warning 'The source runs init_connect for each client, and this service does not. Set it in settings.extra if your clients depend on it.'
    if $source{init_connect};
for my $name (qw(auto_increment_increment ft_min_word_len innodb_ft_min_token_size)) {
    my $default = { auto_increment_increment => 1, ft_min_word_len => 4, innodb_ft_min_token_size => 3 }->{$name};
    my $here    = $name =~ s/^ft_min_word_len$/innodb_ft_min_token_size/r;
    warning "The source has $name = $source{$name}, which is not carried over. If you depend on it, set $here in settings.extra before the import."
        if ($source{$name} // $default) ne $default;
}

print "$_\t$carried{$_}\n" for grep { defined $carried{$_} } sort keys %carried;
