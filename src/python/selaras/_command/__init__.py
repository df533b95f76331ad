"""The worker command, which serves tasks with threads, asyncio or child processes."""
