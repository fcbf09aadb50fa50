"""Reports: tables that a package's command prints on request, such as running queries or consumer lag."""
