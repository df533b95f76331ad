"""Measures the lease of a lock or a message."""

from __future__ import annotations

import os
import threading
from collections.abc import Callable

from .._errors import LockLostError, ProblemError
from .._support.threads import call_listener, log, now

LEASE_MIN_SECONDS = 0.1

_USABLE = 0.95
"""The lease ends here a little before it ends in the cluster, since clocks differ in their speed."""


class Lease:
    """Counts from the sending of the request that got or renewed it. Its end is final."""

    def __init__(self, what: str, length: float, sent: float) -> None:
        self._what = what
        self._owner = os.getpid()
        self._mutex = threading.Lock()
        self._listeners: list[Callable[[], object]] = []
        self._why_lost = "it was released"
        self._is_over = False
        self.length = length
        self.sent = sent
        self.is_lost = False
        self.is_gone = False
        """Whether the cluster has said that it has ended. After any other loss, nobody else need have taken over."""

    def is_ours(self) -> bool:
        return self._owner == os.getpid()

    def left(self) -> float:
        return self.sent + self.length * _USABLE - now()

    def is_stale(self) -> bool:
        """Whether its response was so long on its way that it must be renewed before its first use."""
        return now() - self.sent > self.length / 2

    def renewal_time(self) -> float:
        return self.sent + self.length / 3

    def is_held(self) -> bool:
        if not self.is_ours():
            return False
        if self.left() <= 0:
            self.lose("it has expired without a renewal")
        return not self._is_over

    def note_failed_renewal(self, failure: BaseException) -> None:
        if is_gone(failure):
            self.lose(str(failure), is_gone=True)
        elif not self._is_over:
            log.warning("%s could not be renewed: %s", self._what, failure)

    def listen(self, listener: Callable[[], object]) -> None:
        """Calls the listener when the lease is lost, or at once if it is lost already."""
        with self._mutex:
            if not self._is_over:
                self._listeners.append(listener)
            is_lost = self.is_lost
        if is_lost:
            listener()

    def lose(self, why: str, is_gone: bool = False) -> None:
        with self._mutex:
            if self._is_over:
                return
            self._why_lost, self.is_gone = why, is_gone
            self._is_over = self.is_lost = True
            listeners, self._listeners = self._listeners, []
        for listener in listeners:
            call_listener(listener)
        log.warning("%s is lost: %s", self._what, why)

    def loss(self, why: str | None = None) -> LockLostError:
        why = why or (self._why_lost if self.is_ours() else "it belongs to the process that has forked this one")
        return LockLostError(f"{self._what} is lost: {why}")

    def end(self) -> bool:
        """Returns whether the lease was held until now."""
        if not self.is_held():
            return False
        with self._mutex:
            was_held, self._is_over = not self._is_over, True
            self._listeners = []
        return was_held


def is_gone(failure: BaseException) -> bool:
    """Whether a renewal has failed because the lease has ended in the cluster."""
    return isinstance(failure, ProblemError) and failure.status in (404, 409)


class Leased:
    """What the holder of a lock or a message can ask about its lease."""

    def __init__(self, lease: Lease) -> None:
        self._lease = lease
        self._knows_of_loss = False

    @property
    def held(self) -> bool:
        """Whether the lease still lasts. It turns false before the lease ends in the cluster, and stays so."""
        is_held = self._lease.is_held()
        self._knows_of_loss |= not is_held
        return is_held

    def on_lost(self, listener: Callable[[], object]) -> None:
        """Calls the listener once, on any thread, if the lease is or gets lost. The listener must not block."""
        self._listen(listener)

    def _listen(self, listener: Callable[[], object]) -> None:
        def tell() -> None:
            self._knows_of_loss = True
            listener()

        if self._lease.is_ours():
            self._lease.is_held()
            self._lease.listen(tell)
        else:
            tell()
