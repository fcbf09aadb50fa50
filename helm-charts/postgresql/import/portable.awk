# Passes on a dump in SQL without what needs a superuser or names roles of the source. pg_dump begins each object with a comment that has its type.
in_copy { print; if ($0 == "\\." || $0 == "\\.\r") in_copy = 0; next }
NR == 1 { sub(/^\357\273\277/, ""); is_from_windows = /\r$/ }
is_from_windows { sub(/\r$/, "") }
/^-- PostgreSQL database dump$/ { type = "start" }
/^-- (Data for )?Name: .*; Type: [A-Z ]+; Schema: / {
  type = $0; sub(/^.*; Type: /, "", type); sub(/;.*/, "", type)
  left_out = "(EXTENSION|PUBLICATION|SUBSCRIPTION|EVENT TRIGGER|DATABASE)"
  skips = type ~ "^" left_out || type ~ /^((DEFAULT )?ACL|SECURITY LABEL)$/ || (type == "COMMENT" && $0 ~ "^-- Name: " left_out " ")
}
/^\\(un)?restrict [A-Za-z0-9]+$/ || /^SET default_tablespace = / { next }
skips && !/^SET / { next }
type == "start" && /^(DROP|ALTER) / { next }
type == "SCHEMA" { sub(/^CREATE SCHEMA /, "&IF NOT EXISTS ") }
/^ALTER .* OWNER TO .*;$/ && type != "TABLE DATA" && (type !~ /^(FUNCTION|PROCEDURE)$/ || $2 == type) { next }
/^COPY .* FROM stdin;$/ && type !~ /^(FUNCTION|PROCEDURE)$/ { in_copy = 1 }
{ print }
