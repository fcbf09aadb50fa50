"""Commands that install, change and uninstall services."""
