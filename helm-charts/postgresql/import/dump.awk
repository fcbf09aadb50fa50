# Reads a dump in SQL by its table of contents: pg_dump begins each entry with a comment that has its name, type and schema.
# It passes on what the service's user can load, and an empty line for the rest, so that line numbers hold. With `surveys` it passes on nothing.
# The file `facts` gets a record for each thing that is created beforehand or applied afterwards: kind, schema, role, name, detail.
# The environment has lists with an item on each line: EXCLUDED schemas, and the tables of extensions that are CONFIGURED by their rows.
# SOURCE_OWNER is the role that OWN_OWNER replaces.
BEGIN {
  word = "(\"([^\"]|\"\")+\"|[^ \",;.()]+)"
  roles = word "(, " word ")*"
  policy = "^CREATE POLICY " word " ON " word "(\\." word ")?( AS [A-Z]+)?( FOR [A-Z]+)? TO "
  for (n = split(ENVIRON["EXCLUDED"], items, "\n"); n; n--) is_excluded[items[n]] = 1
  for (n = split(ENVIRON["CONFIGURED"], items, "\n"); n; n--) exists[items[n]] = 1
  printf "" >facts
}

in_copy { if (!surveys) print (skips ? "" : $0); if ($0 == "\\." || $0 == "\\.\r") in_copy = 0; next }
NR == 1 { sub(/^\357\273\277/, ""); is_from_windows = /\r$/ }
is_from_windows { sub(/\r$/, "") }
dollar_quote != "" { if (index($0, dollar_quote)) dollar_quote = ""; pass(!skips); next }
quote != "" { quote = open_quote(quote $0); pass(!skips); next }
/^-- PostgreSQL database dump$/ { type = "start" }
/^-- PostgreSQL database (cluster dump|dump|dump complete)$/ { fact("mark", "", substr($0, 24)) }
/^-- (Data for )?Name: .*; Type: [A-Z ]+; Schema: / { begin_entry() }
/^COPY .* FROM stdin;$/ { in_copy = 1 }
is_in("FUNCTION|PROCEDURE") && !/^(INSERT|--)/ && match($0, /(AS|DO) \$[A-Za-z_0-9]*\$/) {
  dollar_quote = substr($0, RSTART + 3, RLENGTH - 3)
  if (index(substr($0, RSTART + RLENGTH), dollar_quote)) dollar_quote = ""
}
!in_copy && (type == "TABLE DATA" || (is_in("COMMENT") && /^(COMMENT ON|INSERT INTO) /)) { quote = open_quote($0) }
{ pass(is_loaded()) }

# A file whose comments were removed has no entries.
function is_in(types) { return type == "" || type == "start" || (type != "TABLE DATA" && type ~ "^(" types ")$") }
# Returns the quote of a text or a name that goes on in the next line.
function open_quote(text) {
  gsub(/'[^']*('|$)|"[^"]*("|$)|--.*/, "\n&", text); sub(/.*\n/, "", text)
  return text ~ /^('[^']*|"[^"]*)$/ ? substr(text, 1, 1) : ""
}
function pass(is_kept) { if (!surveys) print (is_kept ? $0 : "") }
function fact(kind, role, name, detail) { printf "%s\037%s\037%s\037%s\037%s\n", kind, schema, role, name, detail >facts }
function first_word(text) { match(text, "^" word); return substr(text, 1, RLENGTH) }
function unquoted(name) {
  if (name !~ /^"/) return tolower(name)
  name = substr(name, 2, length(name) - 2); gsub(/""/, "\"", name)
  return name
}

function begin_entry(  name) {
  match($0, /; Type: [A-Z ]+; Schema: /)
  name = substr($0, 1, RSTART - 1); sub(/^-- (Data for )?Name: /, "", name)
  type = substr($0, RSTART + 8, RLENGTH - 18)
  schema = substr($0, RSTART + RLENGTH); sub(/; Owner: .*/, "", schema)
  if (type == "SCHEMA") schema = name
  else if (schema == "-") schema = name ~ /^SCHEMA / ? unquoted(substr(name, 8)) : ""
  if (type ~ /^(TABLE|SEQUENCE|FOREIGN TABLE)$/) has_tables = exists[schema "." name] = 1
  skips = (schema in is_excluded) || type ~ /^(PUBLICATION|SUBSCRIPTION|EVENT TRIGGER|SECURITY LABEL|DATABASE)/ ||
    (type ~ /^(ACL|COMMENT)$/ && name ~ /^(EXTENSION|PUBLICATION|SUBSCRIPTION|EVENT TRIGGER|DATABASE) /) ||
    (type ~ /^(TABLE DATA|SEQUENCE SET)$/ && has_tables && !((schema "." name) in exists))  # of an extension that is left out
  fact("entry", NR, name, type)
}

# Returns a list of roles with this service's owner in place of the source's.
function replaced(list,  role, result) {
  for (; list != ""; list = substr(list, length(role) + 3)) {
    role = first_word(list)
    if (surveys && toupper(role) !~ /^(PUBLIC|CURRENT_USER|CURRENT_ROLE|SESSION_USER)$/) fact("role", unquoted(role))
    result = result (result == "" ? "" : ", ") (unquoted(role) == ENVIRON["SOURCE_OWNER"] ? "\"" ENVIRON["OWN_OWNER"] "\"" : role)
  }
  return result
}

# Replaces the roles that follow the first `before` characters of the line.
function replace_roles(before,  after) {
  match(substr($0, before + 1), "^" roles); after = substr($0, before + 1 + RLENGTH)
  $0 = substr($0, 1, before) replaced(substr($0, before + 1, RLENGTH)) after
}

# Returns whether the line is passed on, and notes its facts.
function is_loaded(  name, role, rest) {
  if (/^\\(un)?restrict [A-Za-z0-9]+$/ || /^SET default_tablespace = / || /^(SET|RESET) SESSION AUTHORIZATION/) return 0
  if (is_in("") && /^SET client_encoding = /) fact("encoding", "", "", $4)
  if (/^SET /) return 1
  if (type == "TABLE DATA") return !skips
  if (is_in("DATABASE") && /^CREATE DATABASE /) fact("database", "", "", $0)
  if (is_in("DATABASE|DATABASE PROPERTIES") && match($0, "^ALTER (ROLE " word " IN )?DATABASE " word " SET ")) {
    rest = substr($0, RLENGTH + 1); name = first_word(rest)
    fact("dumped setting", /^ALTER ROLE / ? unquoted(first_word(substr($0, 12))) : "", unquoted(name), substr(rest, length(name) + 1))
    return 0
  }
  if (is_in("ACL") && match($0, "^(GRANT|REVOKE) [A-Z,]+ ON DATABASE " word " (TO|FROM) ")) {
    replace_roles(RLENGTH); match($0, " ON DATABASE " word)
    fact("database privilege", "", substr($0, 1, RSTART), substr($0, RSTART + RLENGTH))
    return 0
  }
  if (/^CREATE /) has_statements = 1
  if (skips || (type == "start" && /^(DROP|ALTER) / && !has_statements) || /^COMMENT ON EXTENSION .*;$/) return 0
  if (is_in("EXTENSION") && match($0, /^CREATE EXTENSION (IF NOT EXISTS )?/) && /;$/) {
    name = first_word(substr($0, RLENGTH + 1))
    fact("extension", "", unquoted(name), match($0, " SCHEMA " word) ? unquoted(substr($0, RSTART + 8, RLENGTH - 8)) : "")
    return 0
  }
  if (/^ALTER / && match($0, " OWNER TO " word ";$")) {
    role = unquoted(substr($0, RSTART + 10, RLENGTH - 11))
    if ($2 != "DATABASE" && $2 != "PUBLICATION" && role != ENVIRON["SOURCE_OWNER"]) fact("owner", role, $2, substr($0, 1, RSTART - 1))
    return 0
  }
  if (is_in("ACL|DEFAULT ACL") && /^(GRANT|REVOKE|ALTER DEFAULT PRIVILEGES) / && match($0, " (TO|FROM) " roles "( WITH GRANT OPTION)?;$")) {
    replace_roles(RSTART + (substr($0, RSTART, 3) == " TO" ? 3 : 5))
    if (match($0, /^ALTER DEFAULT PRIVILEGES FOR ROLE /)) replace_roles(RLENGTH)
    fact("privilege", "", "", $0)
    return 0
  }
  if (is_in("POLICY") && match($0, policy)) replace_roles(RLENGTH)
  if (surveys && !names_extensions && /[ (]extensions\.[a-z_0-9]+\(/) { names_extensions = 1; fact("mark", "", "extensions") }
  if (surveys && !names_table && /^(CREATE (UNLOGGED )?TABLE|create table)/) { names_table = 1; fact("mark", "", "table") }
  if (/^CREATE SCHEMA / && !/^CREATE SCHEMA IF NOT EXISTS /) sub(/^CREATE SCHEMA /, "&IF NOT EXISTS ")
  # Some expressions, such as IS DISTINCT FROM, cannot name the schema of an extension's operator, so the session keeps its search path.
  return $0 != "SELECT pg_catalog.set_config('search_path', '', false);"
}
