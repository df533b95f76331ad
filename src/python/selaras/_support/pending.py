"""Lets close() wait for operations that other threads or tasks have begun."""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

from .threads import log, now

_POLL_SECONDS = 0.005


class Pending:
    """Has no mutex, because a fork could copy one that is locked, and a signal handler may call close()."""

    def __init__(self, kind: str) -> None:
        self._kind = kind
        self._owners: dict[object, tuple[int, int]] = {}

    @contextmanager
    def track(self) -> Iterator[None]:
        operation = object()
        try:
            self._owners[operation] = (os.getpid(), threading.get_ident())
            yield
        finally:
            self._owners.pop(operation, None)

    def drain(self, deadline: float) -> None:
        """Waits for the operations begun so far, except those of the calling thread."""
        for operation, (process, thread) in self._owners.copy().items():
            while process == os.getpid() and thread != threading.get_ident() and operation in self._owners:
                if now() >= deadline:
                    log.warning("the client is closing with unfinished %s", self._kind)
                    return
                time.sleep(_POLL_SECONDS)
