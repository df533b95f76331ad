"""Takes a call to the node that can answer it, and repeats it safely."""
