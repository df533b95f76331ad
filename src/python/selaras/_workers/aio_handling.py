"""Runs handlers as asyncio tasks."""

from __future__ import annotations

import asyncio
import contextvars
import inspect
import sys
from collections.abc import Sequence

from .._locks.lease import Leased
from .._messages.interceptors import around
from .._messages.messages import Message
from .handling import Run


async def call_async(run: Run) -> None:
    with around(run.interceptors, run.messages[0]):
        try:
            with CancelOnLoss(run.messages, run.messages):
                result = run.handler(batch := list(run.messages))
                if inspect.isawaitable(result):
                    result = await result
        except GeneratorExit:
            raise
        except BaseException as failure:
            run.log_in_context(failure)
            raise
    run.returned(result, batch)


class HandlerTasks:
    """Runs each handler as a task of an event loop, with a new context."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._loop = loop
        self._tasks: dict[asyncio.Task[None], Run] = {}
        self._idle: asyncio.Future[None] | None = None
        """A task of its own awaits this while handlers run. So it is cancelled if a shutdown cancels all tasks."""

    def start(self, runs: list[Run]) -> None:
        self._loop.call_soon_threadsafe(self._create, runs, context=contextvars.Context())

    def is_broken(self) -> bool:
        return self._loop.is_closed()

    def trim(self) -> None:
        """The tasks have ended, or were cancelled."""

    def _create(self, runs: list[Run]) -> None:
        if not self._idle or self._idle.done():
            self._idle = self._loop.create_future()
            self._sentinel = self._loop.create_task(asyncio.wait_for(self._idle, None))
        for run in runs:
            task = self._loop.create_task(self._handle(run, self._idle))
            self._tasks[task] = run
            task.add_done_callback(self._end)  # a task can be cancelled before its first step

    def _end(self, task: asyncio.Task[None]) -> None:
        self._tasks.pop(task).end()
        if not self._tasks and self._idle and not self._idle.done():
            self._idle.set_result(None)

    async def _handle(self, run: Run, idle: asyncio.Future[None]) -> None:
        try:
            if run.begin():
                await call_async(run)
        except GeneratorExit:
            raise
        except BaseException as failure:
            run.fail(failure, run.messages, is_shutdown=idle.cancelled())


class CancelOnLoss:
    """Cancels the block of the current task when a lease is lost, as asyncio.timeout does when its time is over."""

    def __init__(self, leased: Sequence[Leased], messages: Sequence[Message] = ()) -> None:
        """It does so too when all `messages` are jobs that are to be cancelled."""
        self._leased = leased
        self._messages = messages
        self._task = asyncio.current_task()
        self._is_inside = self._has_cancelled = False

    def __enter__(self) -> None:
        loop = asyncio.get_running_loop()
        self._is_inside = True
        for each in self._leased:
            each._listen(lambda: loop.is_closed() or loop.call_soon_threadsafe(self._cancel))
        for message in self._messages:
            if message._cancel:
                message._cancel.listen(lambda: loop.is_closed() or loop.call_soon_threadsafe(self._cancel_if_unwanted))

    def _cancel_if_unwanted(self) -> None:
        if all(message.cancel_requested for message in self._messages):
            self._cancel()

    def _cancel(self) -> None:
        if self._is_inside and self._task and not self._has_cancelled:
            self._has_cancelled = self._task.cancel()

    def __exit__(self, kind: type[BaseException] | None, *failure: object) -> None:
        self._is_inside = False
        if not (self._has_cancelled and self._task):
            return
        if sys.version_info >= (3, 11) and self._task.uncancel():
            return  # somebody else has cancelled the task too
        if kind is asyncio.CancelledError:
            lost = next((it._lease for it in self._leased if not it._lease.is_held()), None)
            raise (lost.loss() if lost else self._messages[0]._cancellation()) from None
