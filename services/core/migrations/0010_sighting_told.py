"""What a cluster tells of a service reaches the pages that follow the organization."""

from django.db import migrations

# One line a service and statement, however many events are written. A change of health changes the service, too.
TELL = """
CREATE FUNCTION services_sighting_tell() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO operations_rowchange (organization, kind, subject, transaction, at)
  SELECT service.organization_id, 'event', service.id, pg_current_xact_id()::text::bigint, statement_timestamp()
  FROM services_service service
  WHERE service.id IN (SELECT service_id FROM written WHERE kind <> 'health');
  RETURN NULL;
END
$$;
CREATE TRIGGER services_sighting_tell_new AFTER INSERT ON services_sighting REFERENCING NEW TABLE AS written
  FOR EACH STATEMENT EXECUTE FUNCTION services_sighting_tell();
CREATE TRIGGER services_sighting_tell_changed AFTER UPDATE ON services_sighting REFERENCING NEW TABLE AS written
  FOR EACH STATEMENT EXECUTE FUNCTION services_sighting_tell();
"""
FORGET = """
DROP TRIGGER services_sighting_tell_changed ON services_sighting;
DROP TRIGGER services_sighting_tell_new ON services_sighting;
DROP FUNCTION services_sighting_tell();
"""


class Migration(migrations.Migration):
    """Add the triggers."""

    dependencies = [("services", "0009_consoles")]

    operations = [migrations.RunSQL(TELL, FORGET)]
