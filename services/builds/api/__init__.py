"""The REST API of builds."""
