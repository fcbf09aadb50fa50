"""Commands that browse the catalogue and publish in it."""
