"""Commands for a person's own code: deployments, runs and models."""
