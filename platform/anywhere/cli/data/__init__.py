"""Commands for the data of services: backups, standbys, moves and kept volumes."""
