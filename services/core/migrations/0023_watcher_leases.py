from django.db import migrations, models

# Read by services/watcher/change_feed.py.
FUNCTION = """
CREATE FUNCTION {table}_watch() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO operations_rowchange (organization, kind, subject, transaction, at)
  SELECT '00000000-0000-0000-0000-000000000000', 'cluster', id, pg_current_xact_id()::text::bigint, statement_timestamp()
  FROM ({clusters}) AS changed (id) WHERE id IS NOT NULL;
  RETURN NULL;
END
$$;
CREATE TRIGGER {table}_watch_changed AFTER UPDATE OF {columns} ON {table} FOR EACH ROW
  WHEN ({only} AND ({old}) IS DISTINCT FROM ({new})) EXECUTE FUNCTION {table}_watch();
"""
ROWS = "CREATE TRIGGER {table}_watch_rows AFTER INSERT OR DELETE ON {table} FOR EACH ROW EXECUTE FUNCTION {table}_watch();"
ITS_CLUSTER = "SELECT OLD.cluster_id UNION SELECT NEW.cluster_id"


def followed(table, columns, clusters, only=""):
    """Return the triggers that log the clusters of changed rows; without `only`, of new and deleted rows too."""
    names, old, new = (", ".join(row + column for column in columns.split()) for row in ("", "OLD.", "NEW."))
    add = (FUNCTION if only else FUNCTION + ROWS).format(
        table=table, clusters=clusters, columns=names, old=old, new=new, only=only or "true"
    )
    return migrations.RunSQL(add, f"DROP FUNCTION {table}_watch() CASCADE;")


class Migration(migrations.Migration):
    dependencies = [("services", "0022_managed_by")]

    operations = [
        migrations.CreateModel(
            name="WatcherLease",
            fields=[
                ("holder", models.TextField(primary_key=True, serialize=False)),
                ("expires_at", models.DateTimeField()),
            ],
        ),
        migrations.CreateModel(
            name="ClusterLease",
            fields=[
                ("cluster", models.UUIDField(primary_key=True, serialize=False)),
                ("holder", models.TextField(default="")),
                ("epoch", models.BigIntegerField(default=0)),
            ],
        ),
        followed(
            "clusters_cluster",
            "state server namespace access_mode insecure_skip_tls_verify inventory",
            "SELECT OLD.id UNION SELECT NEW.id",
        ),
        followed("clusters_credential", "purpose renewed_at expires_at", ITS_CLUSTER),
        followed("services_service", "state name namespace cluster_id applied_generation release operation_id", ITS_CLUSTER),
        followed(
            "operations_operation",
            "state",
            "SELECT cluster_id FROM services_service WHERE operation_id = NEW.id",
            only="'failed' IN (OLD.state, NEW.state)",
        ),
    ]
