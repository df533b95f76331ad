"""The clock, threads and background work, which all other subjects use."""
