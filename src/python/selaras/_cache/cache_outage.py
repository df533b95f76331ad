"""Keeps read-through calls fast and correct while the cache is unavailable."""

from __future__ import annotations

import contextvars
import math
import os
import threading
from collections import OrderedDict
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from itertools import islice

from .._errors import SelarasError, may_pass
from .._support.threads import Flag, LogLimit, log, now, side_by_side, spawn, task_cancel

KEYS_MAX = 100_000
_FAILURES_TO_BYPASS = 2
_AT_ONCE = 16
_PAUSE_SECONDS = 0.5
_CLOSE_SECONDS = 1
_EVICTION_SECONDS = 5
"""Enough to skip a silent node, and then to wait until its copies have expired."""


class CacheOutage:
    """A circuit breaker for reads, and the unconfirmed evictions. One thread probes the cache and retries them."""

    def __init__(self, probe: Callable[[str], object], remove: Callable[[str, float], object], timeout: float) -> None:
        self._probe = probe
        self._remove = remove
        self._timeout = min(timeout, _EVICTION_SECONDS)
        self._failed_reads = 0
        self._probe_key = ""
        self._are_removals_failing = False
        self._is_announced = False
        self._dropped_at = -math.inf
        self._warnings, self._errors = LogLimit(), LogLimit()
        # By process id, since a fork copies a locked mutex but no thread.
        self._mutexes: dict[int, threading.RLock] = {}
        self._stops: dict[int, Flag] = {}
        self._undeleted: set[str] = set()
        self.pending: OrderedDict[str, object] = OrderedDict()
        """Each failure has a token, so that a retry that began before it does not settle it."""

    @property
    def is_known(self) -> bool:
        return self._failed_reads >= _FAILURES_TO_BYPASS

    @property
    def postpones_evictions(self) -> bool:
        return self.is_known or self._are_removals_failing

    def note_read(self, key: str, has_failed: bool) -> None:
        self._probe_key = key
        self._failed_reads = self._failed_reads + 1 if has_failed else 0
        if self.is_known:
            self._recover()

    def note_delete(self, key: str, has_failed: bool) -> None:
        """A late delete could destroy a newer value, so it is retried only once `cached` shows that to be harmless."""
        if not has_failed:
            self._undeleted.discard(key)
        elif len(self._undeleted) < KEYS_MAX:
            self._undeleted.add(key)
        else:
            self._drop(key)

    def bypasses(self, key: str, ttl: float) -> bool:
        """Whether a read-through call has to go straight to its loader."""
        if key in self._undeleted:
            self.postpone(key, "its deletion has failed")
            self._undeleted.discard(key)
        if self.is_known or key in self.pending:
            self._probe_key = key  # so that one bad key cannot keep the whole cache bypassed
            self._recover()
            return True
        return now() - self._dropped_at < ttl

    def invalidate(self, key: str) -> bool:
        if self.postpones_evictions:
            self.postpone(key, "the cache is unavailable")
            return False
        try:
            self._remove(key, self._timeout)
        except SelarasError as failure:
            if not may_pass(failure):
                raise
            self._are_removals_failing = True
            self.postpone(key, failure)
            return False
        return True

    def settle(self, key: str, timeout: float) -> None:
        """Makes the key's pending eviction now, if it has one. Raises if that fails."""
        if token := self.pending.get(key):
            self._remove(key, timeout)
            self._are_removals_failing = False
            with self._mutex():
                if self.pending.get(key) is token:
                    del self.pending[key]

    def close(self) -> None:
        if stop := self._stops.pop(os.getpid(), None):
            stop.set()
        end = now() + _CLOSE_SECONDS
        while now() < end and self._retry_batch(_CLOSE_SECONDS):
            pass
        self._announce()
        if keys := self._next_batch():
            text = "closing with %d pending evictions; stale until they expire, among them: %s"
            log.error(text, len(self.pending), keys)

    def _mutex(self) -> threading.RLock:
        return self._mutexes.setdefault(os.getpid(), threading.RLock())

    def postpone(self, key: str, why: object) -> None:
        with self._mutex():
            if has_room := len(self.pending) < KEYS_MAX or key in self.pending:
                self.pending[key] = object()
        if not has_room:
            self._drop(key)
        self._announce()
        self._warn(key, why)
        self._recover()

    def _announce(self) -> None:
        """Logs when evictions start and stop being pending, so that a crash in between shows."""
        with self._mutex():
            if self._is_announced == bool(self.pending):
                return
            self._is_announced = not self._is_announced
            if self._is_announced:
                log.warning("evictions are pending; if this process dies before they are confirmed, purge the cache")
            else:
                log.warning("all pending evictions are confirmed")

    def _drop(self, key: str) -> None:
        self._dropped_at = now()
        if self._errors.allows():
            log.error("too many evictions to retry: %r and others stay stale until they expire", key)

    def _warn(self, key: str, why: object) -> None:
        if self._warnings.allows():
            text = "%r is not evicted yet, so other processes may get an old value; %d to retry: %s"
            log.warning(text, key, len(self.pending), why)

    def _recover(self) -> None:
        with self._mutex(), suppress(RuntimeError):  # if no thread can be started, the next call tries again
            if os.getpid() not in self._stops:
                stop = Flag()
                spawn("cache", partial(contextvars.copy_context().run, self._run, stop))
                self._stops[os.getpid()] = stop

    def _run(self, stop: Flag) -> None:
        task_cancel.set(None)  # the context is copied only for the token function
        while not stop.is_set():
            if self.is_known:
                self._send_probe()
            if not self._retry_batch(self._timeout):
                stop.wait(_PAUSE_SECONDS)
            with self._mutex():
                if not (stop.is_set() or self.is_known or self.pending):
                    self._announce()
                    self._stops.pop(os.getpid(), None)
                    return

    def _send_probe(self) -> None:
        try:
            self._probe(self._probe_key)
        except Exception as failure:
            if isinstance(failure, SelarasError) and may_pass(failure):
                return
        self._failed_reads = 0  # any other failure is for the callers to see

    def _next_batch(self) -> list[str]:
        """Keys take turns, so that those that keep failing do not hold up the rest."""
        with self._mutex():
            keys = list(islice(self.pending, _AT_ONCE))
            for key in keys:
                self.pending.move_to_end(key)
            return keys

    def _retry_batch(self, timeout: float) -> bool:
        """Returns whether any eviction has succeeded."""
        retries = [partial(contextvars.copy_context().run, self._retry, key, timeout) for key in self._next_batch()]
        return sum(side_by_side(retries)) > 0

    def _retry(self, key: str, timeout: float) -> bool:
        try:
            self.settle(key, timeout)
        except Exception as failure:
            self._are_removals_failing &= isinstance(failure, SelarasError) and may_pass(failure)
            self._warn(key, failure)
            return False
        return True
