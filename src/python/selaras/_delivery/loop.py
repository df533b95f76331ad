"""One thread that runs short tasks in turn, so that their state needs no mutex."""

from __future__ import annotations

import heapq
import itertools
import queue
import threading
from collections import deque
from collections.abc import Callable
from functools import partial

from .._support.threads import now, run_pooled_or_here, spawn

Task = Callable[[], object]


class Loop:
    """Its thread exists only while tasks or timers do. No task may block."""

    def __init__(self, name: str, on_failure: Callable[[BaseException], object]) -> None:
        self._name = name
        self._on_failure = on_failure
        self._mutex = threading.RLock()  # a signal handler may post
        self._inbox: queue.SimpleQueue[Task] = queue.SimpleQueue()
        self._timers: list[tuple[float, int, Task]] = []
        self._numbers = itertools.count()
        self._has_thread = False

    def post(self, task: Task) -> None:
        """Is safe on any thread."""
        with self._mutex:
            if not self._has_thread:
                spawn(self._name, self._run)
                self._has_thread = True
            self._inbox.put(task)

    def later(self, seconds: float, task: Task) -> None:
        """Is only for tasks of this loop."""
        heapq.heappush(self._timers, (now() + seconds, next(self._numbers), task))

    def _run(self) -> None:
        while task := self._next():
            try:
                task()
            except BaseException as failure:
                self._on_failure(failure)
            del task

    def _next(self) -> Task | None:
        while self._timers:
            left = self._timers[0][0] - now()
            if left <= 0:
                return heapq.heappop(self._timers)[2]
            try:
                return self._inbox.get(timeout=left)
            except queue.Empty:
                continue
        with self._mutex:
            self._has_thread = not self._inbox.empty()
            return self._inbox.get() if self._has_thread else None


class Chores:
    """Runs blocking calls on a limited number of threads, even if all workers have one to make at once."""

    _THREADS_MAX = 8

    def __init__(self, loop: Loop) -> None:
        self._loop = loop
        self._waiting: deque[tuple[Task, Callable[[Exception | None], object]]] = deque()
        self._running = 0

    def add(self, call: Task, then: Callable[[Exception | None], object]) -> None:
        """Is only for tasks of the loop, which also runs `then` with the failure of the call."""
        self._waiting.append((call, then))
        self._start_next()

    def _start_next(self) -> None:
        if self._waiting and self._running < self._THREADS_MAX:
            self._running += 1
            run_pooled_or_here(partial(self._run, *self._waiting.popleft()))

    def _run(self, call: Task, then: Callable[[Exception | None], object]) -> None:
        failure = None
        try:
            call()
        except Exception as raised:
            failure = raised
        finally:
            self._loop.post(partial(self._end, then, failure))

    def _end(self, then: Callable[[Exception | None], object], failure: Exception | None) -> None:
        self._running -= 1
        self._start_next()
        then(failure)
