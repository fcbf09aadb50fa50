"""Commands for clusters and what is on them."""
