"""What all commands use: the REST client, output, errors and options."""
