"""Sign-off for requests of any feature, by one person or by two."""
