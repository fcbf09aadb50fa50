"""What git hosts say about pull requests, and how they are told of a preview. Pure."""
