"""Pure decisions about builds."""
