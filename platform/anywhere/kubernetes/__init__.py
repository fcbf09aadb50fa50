"""The Kubernetes API. Each call has limits, follows no redirect, and connects only to an allowed address.

Requests use the official client with plain JSON, because its models take several times the CPU time for a long list.
Commands use `websocket-client`, because the official `stream` keeps all output in memory and follows redirects.
Watches, logs, consoles and port forwards use `aiohttp`, because the official client would block a thread for each.
"""
