"""The release of a service: what is desired, what is live, who owns it, and what it publishes."""
