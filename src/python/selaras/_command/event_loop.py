"""The event loop that the async jobs of a process share."""

from __future__ import annotations

import asyncio
from contextlib import suppress

from .._support.threads import spawn


def start_event_loop() -> asyncio.AbstractEventLoop:
    """The loop has its own thread, so that a job that blocks it cannot prevent a shutdown."""
    loop = asyncio.new_event_loop()
    spawn("event-loop", lambda: _run_until_stopped(loop))
    return loop


def _run_until_stopped(loop: asyncio.AbstractEventLoop) -> None:
    while True:
        with suppress(SystemExit, KeyboardInterrupt):  # asyncio lets these escape from a job's subtasks
            return loop.run_forever()
