from django.db import migrations

ADD = """
CREATE FUNCTION {name}() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO operations_rowchange (organization, kind, subject, transaction, at)
  SELECT changed.organization, '{kind}', changed.subject, pg_current_xact_id()::text::bigint, statement_timestamp()
  FROM ({rows}) AS changed (organization, subject) WHERE changed.organization IS NOT NULL;
  RETURN NULL;
END
$$;
CREATE TRIGGER {name} AFTER {event} ON {table} FOR EACH ROW WHEN ({condition}) EXECUTE FUNCTION {name}();
"""
OWN_ROW = "SELECT NEW.organization_id, NEW.id"
PACKAGE = (
    "SELECT provider.organization_id, package.id FROM catalog_package package"
    " JOIN catalog_provider provider ON provider.id = package.provider_id WHERE package.id = NEW.package_id"
    " AND NOT provider.is_repository"  # who adds a repository does not see who installs from it
)


def announced(kind, table, columns=(), rows=OWN_ROW, only="true"):
    """Return the trigger that puts changes of these columns on the event stream; without columns, new rows."""
    name, event = f"{table}_announce_{kind}", "INSERT"
    if columns:
        old, new = (", ".join(f"{row}.{column}" for column in columns) for row in ("OLD", "NEW"))
        event, only = f"UPDATE OF {', '.join(columns)}", f"{only} AND ({old}) IS DISTINCT FROM ({new})"
    add = ADD.format(name=name, kind=kind, rows=rows, event=event, table=table, condition=only)
    return migrations.RunSQL(add, f"DROP FUNCTION {name}() CASCADE;")


class Migration(migrations.Migration):
    dependencies = [
        ("catalog", "0009_repositories"),
        ("clusters", "0006_join"),
        ("services", "0017_dropped_generations"),
    ]

    operations = [
        announced("audit", "accounts_auditentry"),
        announced("repository", "catalog_repository", ["checked_at"]),
        announced("join", "clusters_join", ["state", "seen", "refusal"]),
        announced("install", "services_service", ["state", "version_id", "verdict", "health_code"], PACKAGE),
        announced("step", "operations_operation", ["steps", "workloads"], only="NEW.parent_id IS NOT NULL"),
    ]
