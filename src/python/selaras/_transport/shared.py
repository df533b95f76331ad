"""Lets entries that arrive at about the same time share a call."""

from __future__ import annotations

import threading
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from typing import Any, Generic, TypeVar

from .._errors import ProblemError, SelarasError, error_of
from .._support.threads import Flag, now, run_pooled
from .transport import Call, Transport

T = TypeVar("T")

ENTRIES_MAX = 100
SHARED_MAX_BYTES = 8 << 10
"""A hundred entries of this size fit into the body of a request."""
_CALLS_MAX = 8
_OVERDUE_SECONDS = 0.05
"""How long an entry waits for the call before it, whose node may be silent."""
_GATHERING_SECONDS = 0.005
"""The time between two calls whose entries are in no hurry. Each call costs Redis a write to its disk."""


class SharedCalls(Generic[T]):
    """Entries that arrive while the latest call is open share the next one, which a thread of the pool makes."""

    def __init__(self, send: Callable[[list[T]], None]) -> None:
        """`send` makes the call, and gives each entry its outcome."""
        self._send = send
        self._changed = threading.Condition(threading.Lock())
        self._waiting: deque[T] = deque()
        self._has_sender = self._is_urgent = False
        self._open_calls = 0
        """Those on threads of the pool."""
        self._latest: object | None = None
        """Stands for the latest call, while that is open."""
        self._latest_start = 0.0

    def add(self, entry: T, may_gather: bool = False) -> None:
        """With `may_gather`, the entry waits for others if a call was made a moment ago."""
        try:
            with self._changed:
                self._waiting.append(entry)
                if len(self._waiting) == ENTRIES_MAX or not (may_gather or self._is_urgent):
                    self._is_urgent |= not may_gather
                    self._changed.notify()
                needs_sender, self._has_sender = not self._has_sender, True
            if needs_sender:
                self._start_sender()
        except BaseException:  # from the handler of a signal. The sender may be missing, and a second one does no harm.
            with self._changed:
                self._has_sender = False
            with suppress(RuntimeError):
                run_pooled(self._send_next)
            raise

    @contextmanager
    def alone(self) -> Iterator[bool]:
        """Gives True if nothing is open or waits. The caller then makes a call of its own, on its own thread."""
        with self._changed:
            call = None if self._latest or self._has_sender else self._begin_call()
        try:
            yield call is not None
        finally:
            if call:
                self._end_call(call, 0)

    def _start_sender(self) -> None:
        try:
            run_pooled(self._send_next)
        except RuntimeError:  # the process can start no more threads
            self._send_next()

    def _send_next(self) -> None:
        with self._changed:
            overdue = now() + _OVERDUE_SECONDS
            while (pause := self._pause(overdue)) > 0:
                self._changed.wait(pause)
            entries = [self._waiting.popleft() for _ in range(min(len(self._waiting), ENTRIES_MAX))]
            self._has_sender = self._is_urgent = has_more = bool(self._waiting)
            self._open_calls += 1
            call = self._begin_call()
        try:
            if has_more:
                self._start_sender()
            if entries:
                self._send(entries)
        finally:
            self._end_call(call, 1)

    def _pause(self, overdue: float) -> float:
        if self._open_calls >= _CALLS_MAX:
            return 1  # each of them ends within its timeout
        if len(self._waiting) >= ENTRIES_MAX:
            return 0
        if self._latest:
            return overdue - now()
        return 0 if self._is_urgent else self._latest_start + _GATHERING_SECONDS - now()

    def _begin_call(self) -> object:
        self._latest, self._latest_start = object(), now()
        return self._latest

    def _end_call(self, call: object, counted: int) -> None:
        with self._changed:
            self._open_calls -= counted
            if self._latest is call:
                self._latest = None
            self._changed.notify()


Outcome = dict[str, Any] | SelarasError | None
"""The result of an entry, or its error. None means that it is to be sent alone."""


def send_together(transport: Transport, call: Call, count: int, timeout: float | None, cancel: Flag) -> list[Outcome]:
    """Makes a shared call. An entry gets no refusal from it but its own 409, since that may be of another one."""
    if not transport.may_share(call.path):
        return [None] * count
    try:
        answer = transport.send(replace(call, has_several=count > 1), timeout, cancel)
    except SelarasError as failure:
        is_overload = (failure.problem or {}).get("overloaded")
        if isinstance(failure, ProblemError) and not (failure.may_have_been_applied or is_overload):
            return [None] * count
        # each caller gets an error of its own, since raising one changes it
        return [type(failure)(str(failure), failure.problem, failure.may_have_been_applied) for _ in range(count)]
    results = answer.get("results") or [answer] * count
    return [
        it if it["success"] else error_of(it) if it["status"] >= 500 or it["status"] == 409 else None for it in results
    ]
