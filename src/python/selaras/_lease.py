"""Measures and renews the lease of a lock or a message."""

from __future__ import annotations

import os
import threading
from collections.abc import Callable
from contextlib import suppress

from ._errors import LockLostError, ProblemError
from ._threads import Cancelled, Flag, log, now, spawn
from ._transport import Call, Transport

LEASE_MIN_SECONDS = 0.1

_USABLE = 0.95
"""The lease ends here a little before it ends in the cluster, since clocks differ in their speed."""


class Lease:
    """Counts from the sending of the request that got or renewed it. Its end is final."""

    def __init__(self, transport: Transport, what: str, renewal: Call, length: float, sent: float) -> None:
        self._transport = transport
        self._what = what
        self._renewal = renewal
        self._length = length
        self._sent = sent
        self._owner = os.getpid()
        self._mutex = threading.Lock()
        self._is_over = False
        self._ended = Flag()
        self.lost = Flag()
        self._why_lost = "it was released"

    def begin(self, cancel: Flag | None = None) -> bool:
        """Starts the renewals. Returns False if the lease has ended while the response was on its way."""
        if now() - self._sent > self._length / 2:
            sent = now()
            try:
                self._transport.send(self._renewal, cancel=cancel)
            except ProblemError as refusal:
                if refusal.status in (404, 409):
                    return False
                raise
            self._sent = sent
            if self.left() <= 0:
                return False
        spawn("lease", self._keep)
        return True

    def is_ours(self) -> bool:
        return self._owner == os.getpid()

    def left(self) -> float:
        return self._sent + self._length * _USABLE - now()

    def is_held(self) -> bool:
        if not self.is_ours():
            return False
        if self.left() <= 0:
            self.lose("its lease has ended without a renewal")
        return not self._is_over

    def lose(self, why: str) -> None:
        with self._mutex:
            if self._is_over:
                return
            self._why_lost, self._is_over = why, True
        self._ended.set()
        self.lost.set()
        log.warning("%s is lost: %s", self._what, why)

    def loss(self, why: str | None = None) -> LockLostError:
        why = why or (self._why_lost if self.is_ours() else "it belongs to the process that has forked this one")
        return LockLostError(f"{self._what} is lost: {why}")

    def end(self) -> bool:
        """Stops the renewals. Returns whether the lease was held until now."""
        if not self.is_held():
            return False
        with self._mutex:
            was_held, self._is_over = not self._is_over, True
        self._ended.set()
        return was_held

    def _keep(self) -> None:
        pause = 0.0
        while not self._ended.wait(min(max(pause, self._sent + self._length / 3 - now()), self.left())):
            if not self.is_held():
                return
            sent, pause = now(), self._length / 30
            # The renewal can hang where no timeout reaches, in the resolver or in the function for the token.
            expiry = threading.Timer(self.left() + 0.001, self.is_held)
            try:
                with suppress(RuntimeError):  # the process can start no more threads
                    expiry.start()
                self._transport.send(self._renewal, self.left(), self._ended)
                self._sent = sent
            except Cancelled:
                return
            except Exception as failure:
                if isinstance(failure, ProblemError) and failure.status in (404, 409):
                    self.lose(str(failure))
                else:
                    log.warning("%s could not be renewed: %s", self._what, failure)
            finally:
                expiry.cancel()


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

        def tell() -> None:
            self._knows_of_loss = True
            listener()

        if self._lease.is_ours():
            self._lease.is_held()
            self._lease.lost.listen(tell)
        else:
            tell()
