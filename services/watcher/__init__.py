"""The watcher: one asyncio process that watches every cluster and writes only changes to the database."""
