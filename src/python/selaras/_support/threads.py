"""The clock, threads and cancellation."""

from __future__ import annotations

import contextvars
import logging
import math
import os
import queue
import random
import sys
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Future, as_completed
from contextlib import contextmanager
from functools import partial
from typing import TypeVar

T = TypeVar("T")

log = logging.getLogger("selaras")

# A lease goes on while the machine sleeps. CLOCK_BOOTTIME of Linux and CLOCK_MONOTONIC of macOS count that time.
_CLOCK: int | None = getattr(time, "CLOCK_BOOTTIME", getattr(time, "CLOCK_MONOTONIC", None))


def now() -> float:
    return time.monotonic() if _CLOCK is None else time.clock_gettime(_CLOCK)


def backoff(failures: int) -> float:
    """Returns a pause that grows from about 50 ms to a second."""
    return min(0.025 * 2.0 ** min(failures, 6), 1) * random.uniform(0.7, 1)


class LogLimit:
    """Allows a message once a minute, so that a repeated failure does not fill the log."""

    _PAUSE_SECONDS = 60
    _next = -math.inf

    def allows(self) -> bool:
        if now() < self._next:
            return False
        self._next = now() + self._PAUSE_SECONDS
        return True


def spawn(name: str, work: Callable[[], object]) -> threading.Thread:
    """Starts a thread that does not keep the program alive. Raises RuntimeError if it cannot."""
    require_threads()
    thread = threading.Thread(target=work, name=f"selaras-{name}", daemon=True)
    thread.start()
    return thread


def is_in_gevent_pool() -> bool:
    """Whether this is a thread of gevent's native pool. Setting an event for which it waits freezes the process."""
    monkey = sys.modules.get("gevent.monkey")
    if not (monkey and monkey.is_module_patched("threading")):
        return False
    return type(sys.modules["gevent"].getcurrent()).__module__ == "gevent.threadpool"


def require_threads() -> None:
    """Daemon threads are frozen by then, and before Python 3.12, starting one hangs."""
    if sys.is_finalizing():
        raise RuntimeError("no thread can run while the interpreter shuts down")
    if is_in_gevent_pool():
        raise RuntimeError("this call needs a greenlet, and cannot be made from gevent's thread pool")


_IDLE_SECONDS = 10
_idle: dict[int, deque[queue.SimpleQueue[Callable[[], object]]]] = {}
"""The inboxes of the pool's threads that have no work. They are kept by process, since uWSGI runs no fork hooks."""


def run_pooled(work: Callable[[], object]) -> None:
    """Starts work on an idle thread, or else on a new one. The threads of an executor would keep the program alive."""
    require_threads()
    try:
        inbox = _idle[os.getpid()].pop()
    except LookupError:
        inbox = queue.SimpleQueue()
        inbox.put(work)  # first, since gevent.Timeout may interrupt spawn() after the thread has started
        spawn("call", lambda: _serve(inbox))
    else:
        inbox.put(work)


def run_pooled_or_here(work: Callable[[], object]) -> None:
    try:
        run_pooled(work)
    except RuntimeError:  # the process can start no more threads
        work()


def _serve(inbox: queue.SimpleQueue[Callable[[], object]]) -> None:
    idle = _idle.setdefault(os.getpid(), deque())
    while True:
        try:
            work = inbox.get(timeout=_IDLE_SECONDS)
        except queue.Empty:
            try:
                idle.remove(inbox)
                return
            except (ValueError, IndexError, RuntimeError):  # its work is on the way, or the pool has just changed
                continue
        contextvars.Context().run(work)
        del work
        idle.append(inbox)


def side_by_side(works: Sequence[Callable[[], T]]) -> Iterator[T]:
    """Runs the works on threads of the pool, and gives their results in the order of their ends."""

    def run(work: Callable[[], T], outcome: Future[T]) -> None:
        try:
            outcome.set_result(work())
        except BaseException as failure:
            outcome.set_exception(failure)

    outcomes: list[Future[T]] = [Future() for _ in works]
    for work, outcome in zip(works, outcomes, strict=True):
        run_pooled_or_here(partial(run, work, outcome))
    return (outcome.result() for outcome in as_completed(outcomes))


def call_listener(listener: Callable[[], object]) -> None:
    try:
        listener()
    except Exception:
        log.exception("a listener has failed")


def call_listener_pooled(listener: Callable[[], object]) -> None:
    """Calls a listener of the application, which may block or exit, on a thread that has no other work."""

    def call() -> None:
        try:
            listener()
        except BaseException:
            log.exception("a listener has failed")

    run_pooled_or_here(call)


class Cancelled(Exception):
    """Ends a call whose Flag was set. It never reaches the application."""


class Flag:
    """An event with listeners. It cancels calls."""

    def __init__(self) -> None:
        self._event = threading.Event()
        self._mutex = threading.Lock()
        self._listeners: list[Callable[[], object]] = []

    def is_set(self) -> bool:
        return self._event.is_set()

    def wait(self, seconds: float | None) -> bool:
        return self._event.wait(None if seconds is None else min(seconds, threading.TIMEOUT_MAX))

    def sleep(self, seconds: float) -> None:
        if self.wait(seconds):
            raise Cancelled

    def set(self) -> None:
        with self._mutex:
            self._event.set()
            listeners, self._listeners = self._listeners, []
        for listener in listeners:
            call_listener(listener)

    def listen(self, listener: Callable[[], object]) -> None:
        """Calls the listener when the flag is set, or at once if it is set already."""
        with self._mutex:
            if not self.is_set():
                self._listeners.append(listener)
                return
        listener()

    @contextmanager
    def listening(self, listener: Callable[[], object]) -> Iterator[None]:
        self.listen(listener)
        try:
            yield
        finally:
            with self._mutex:
                if listener in self._listeners:
                    self._listeners.remove(listener)


task_cancel: contextvars.ContextVar[Flag | None] = contextvars.ContextVar("task_cancel", default=None)
"""In a thread that makes a call for a task of asyncio: the flag that is set when that task is cancelled."""
