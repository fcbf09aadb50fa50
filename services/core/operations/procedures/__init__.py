"""The commands that a package declares, alone or as steps of scaling."""
