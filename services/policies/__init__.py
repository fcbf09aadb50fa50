"""Policies: standing instructions that request operations. A person's request supersedes such an operation.

A value that a policy chooses is written to the service's values, so that every reader sees what runs. An `Override` row
keeps the person's value beneath it, until a person edits that path.
"""
