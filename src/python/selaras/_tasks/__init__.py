"""Functions that can be submitted as jobs."""
