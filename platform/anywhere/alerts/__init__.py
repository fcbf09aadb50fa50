"""Alerts and their notices.

Alerts are evaluated in one pass, outside the backlog of periodic work, since a watcher must be able to do it without
workers. A source or an organization that fails is skipped, and the administrators get an alert about it.
"""
