"""Commands for projects, their environments and previews."""
