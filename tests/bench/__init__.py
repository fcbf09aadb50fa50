"""Benchmarks that measure the portal and a peer in the same run: ours, peer, ratio."""
