"""Keeps a child process ready for each slot of a pool."""

from __future__ import annotations

import queue
import sys
from collections.abc import Callable
from contextlib import suppress
from contextvars import Context
from dataclasses import dataclass

from .._delivery.slots import Slots
from .._errors import SelarasError
from .._support.threads import Cancelled, Flag, backoff, log, now, spawn
from .._workers.handling import Run
from .._workers.worker import Worker
from .application import Loader
from .process import Process
from .script import Script
from .supervision import Supervision

_START_SECONDS = 300
_EXIT_SECONDS = 5
_IDLE_CHECK_SECONDS = 1
_RESTART_MAX_SECONDS = 20


@dataclass(frozen=True)
class Recipe:
    loader: Loader
    script: Script | None
    jobs_max: int | None
    memory_max_mib: int | None


class HandlerProcesses:
    """Has a thread for each child. A slot gets no message while its child starts, so that uses up no time limit."""

    def __init__(self, slots: Slots[Worker], recipe: Recipe, on_failure: Callable[[Exception], None]) -> None:
        """`on_failure` is called if a child fails to start before any has succeeded. Later failures are retried."""
        self._slots = slots
        self._recipe = recipe
        self._on_failure = on_failure
        self._runs: queue.SimpleQueue[Run | None] = queue.SimpleQueue()
        self._ready: set[Process] = set()
        self._has_started = False
        self._closed = Flag()
        slots.unready = lambda: slots.concurrency - len(self._ready)
        self._threads = [spawn("process", self._keep_slot) for _ in range(slots.concurrency)]

    def start(self, runs: list[Run]) -> None:
        for run in runs:
            self._runs.put(run)

    def is_broken(self) -> bool:
        return False

    def trim(self) -> None:
        """The children stay until close()."""

    def close(self) -> None:
        self._closed.set()
        for _ in self._threads:
            self._runs.put(None)
        end = now() + 2 * _EXIT_SECONDS
        for thread in self._threads:
            thread.join(max(0, end - now()))

    def _keep_slot(self) -> None:
        failures = 0
        while not self._closed.is_set():
            try:
                self._use(Process())
                failures = 0
            except Cancelled:
                return
            except Exception as failure:
                if not self._has_started:
                    return self._on_failure(SelarasError(f"cannot start a child process: {failure}"))
                failures += 1
                log.error("cannot start a child process, and will try again: %s", failure)
                self._closed.wait(_RESTART_MAX_SECONDS * backoff(failures))

    def _use(self, process: Process) -> None:
        try:
            self._await_start(process)
            self._has_started = True
            self._ready.add(process)
            self._slots.receiver.loop.post(self._slots.refresh_soon)
            self._serve(process)
            with suppress(OSError):
                process.channel.send("exit", watch=process.end)
            process.end(_EXIT_SECONDS)
        finally:
            self._ready.discard(process)
            process.end()

    def _await_start(self, process: Process) -> None:
        end = now() + _START_SECONDS

        def watch() -> None:
            self._closed.sleep(0)
            process.check_alive()
            if now() > end:
                raise SelarasError(f"process {process.pid} has not loaded the tasks in {_START_SECONDS} seconds")

        loader, script = tuple(self._recipe.loader), self._recipe.script and tuple(self._recipe.script)
        try:
            process.channel.send(sys.argv, loader, script, self._recipe.memory_max_mib, watch=watch)
            process.channel.receive(watch)
        except OSError:
            raise SelarasError(process.end(_EXIT_SECONDS)) from None

    def _serve(self, process: Process) -> None:
        jobs = 0
        while process in self._ready and (run := self._next_run(process)):
            try:
                if Context().run(run.begin):
                    jobs += 1
                    if not Supervision(process, run).carry_out() or jobs == self._recipe.jobs_max:
                        self._ready.discard(process)
            finally:
                run.end()

    def _next_run(self, process: Process) -> Run | None:
        """Returns None once the pool is closed or the process has died."""
        while True:
            try:
                run = self._runs.get(timeout=_IDLE_CHECK_SECONDS)
            except queue.Empty:
                run = None
            if not process.is_alive():
                self._ready.discard(process)
                self.start([run] if run else [])
                log.warning("the idle %s, and is replaced", process.end())
                return None
            if run or self._closed.is_set():
                return run
