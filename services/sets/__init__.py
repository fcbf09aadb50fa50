"""Sets: services and stacks that are described by files."""
