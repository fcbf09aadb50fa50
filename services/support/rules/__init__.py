"""Pure decisions about what a provider may do."""
