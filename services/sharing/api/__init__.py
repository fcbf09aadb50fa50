"""The API of shares."""
