"""Runs startup code in the background until an outage no longer makes it fail."""

from __future__ import annotations

import asyncio
import contextvars
import os
from collections.abc import Awaitable, Callable
from concurrent.futures import Future
from functools import partial

from .._errors import SelarasError, may_pass
from .._support.threads import Cancelled, Flag, LogLimit, log, now, spawn

_PAUSE_SECONDS = 1


class Setups:
    def __init__(self) -> None:
        self._open: dict[Flag, tuple[int, Flag]] = {}
        """For the flag that stops a setup: its process, and the flag that is set when it has ended."""
        self._warnings = LogLimit()
        self.failure: BaseException | None = None

    def are_open(self) -> bool:
        return any(process == os.getpid() for process, _ in self._open.copy().values())

    def start(self, setup: Callable[[], object]) -> Future[None]:
        stop = self._begin()
        result: Future[None] = Future()
        result.add_done_callback(lambda _: stop.set())
        spawn("setup", partial(contextvars.copy_context().run, self._run, setup, stop, result))
        return result

    def start_task(self, setup: Callable[[], Awaitable[object]]) -> asyncio.Task[None]:
        loop = asyncio.get_running_loop()
        stop, task = self._begin(), loop.create_task(self._run_task(setup))
        stop.listen(lambda: loop.call_soon_threadsafe(task.cancel))
        task.add_done_callback(lambda _: self._end(stop, None if task.cancelled() else task.exception()))
        return task

    def close(self, deadline: float) -> None:
        """Waits for the setups to stop, so that none starts a worker afterwards."""
        for stop, (process, ended) in self._open.copy().items():
            if process == os.getpid():
                stop.set()
                ended.wait(max(0, deadline - now()))

    def _begin(self) -> Flag:
        stop = Flag()
        self._open[stop] = (os.getpid(), Flag())
        return stop

    def _end(self, stop: Flag, failure: BaseException | None) -> None:
        if failure:
            log.error("a setup has failed and is not retried", exc_info=failure)
            self.failure = failure
        self._open.pop(stop)[1].set()

    def _run(self, setup: Callable[[], object], stop: Flag, result: Future[None]) -> None:
        failure = None
        try:
            while not self._attempt(setup):
                stop.sleep(_PAUSE_SECONDS)
        except Cancelled:
            result.cancel()
        except BaseException as raised:
            failure = raised
        self._end(stop, failure)
        if not result.set_running_or_notify_cancel():
            return
        if failure:
            result.set_exception(failure)
        else:
            result.set_result(None)

    def _attempt(self, setup: Callable[[], object]) -> bool:
        try:
            setup()
        except SelarasError as failure:
            self._require_outage(failure)
            return False
        return True

    async def _run_task(self, setup: Callable[[], Awaitable[object]]) -> None:
        while True:
            try:
                await setup()
                return
            except SelarasError as failure:
                self._require_outage(failure)
            await asyncio.sleep(_PAUSE_SECONDS)

    def _require_outage(self, failure: SelarasError) -> None:
        if not may_pass(failure):
            raise failure
        if self._warnings.allows():
            log.warning("a setup has failed and will be retried: %s", failure)
