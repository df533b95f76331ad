"""Makes the calls of tasks on other threads."""

from __future__ import annotations

import asyncio
import concurrent.futures
import contextvars
import math
import threading
from collections.abc import Callable, Coroutine
from contextlib import suppress
from typing import Any, TypeVar
from weakref import WeakValueDictionary

from .._errors import UnavailableError
from .._support.threads import Flag, now, run_pooled, task_cancel
from .transport import Transport

T = TypeVar("T")

_CALLS_MAX = 64


def in_thread(work: Callable[[], T], undo: Callable[[T], object] | None = None) -> Coroutine[Any, Any, T]:
    """Starts work on another thread. Cancelling the task cancels the call, and undoes a result that came anyway."""
    cancel = Flag()
    outcome: concurrent.futures.Future[T] = concurrent.futures.Future()
    outcome.set_running_or_notify_cancel()
    context = contextvars.copy_context()
    context.run(task_cancel.set, cancel)

    def run() -> None:
        try:
            outcome.set_result(context.run(work))
        except BaseException as failure:
            outcome.set_exception(failure)

    run_pooled(run)
    return _await(outcome, cancel, undo)


async def _await(outcome: concurrent.futures.Future[T], cancel: Flag, undo: Callable[[T], object] | None) -> T:
    try:
        return await asyncio.wrap_future(outcome)
    except asyncio.CancelledError:
        cancel.set()
        if undo:
            # not a daemon, so that a program that ends now leaves no lock behind
            threading.Thread(target=_undo, args=(outcome, undo), name="selaras-undo", daemon=False).start()
        raise


def _undo(outcome: concurrent.futures.Future[T], undo: Callable[[T], object]) -> None:
    with suppress(Exception):
        undo(outcome.result())


class Calls:
    """Limits the threads of the calls that do not wait for a lock."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._slots: WeakValueDictionary[object, asyncio.Semaphore] = WeakValueDictionary()

    def slots(self, purpose: object) -> asyncio.Semaphore:
        return self._slots.setdefault((asyncio.get_running_loop(), purpose), asyncio.Semaphore(_CALLS_MAX))

    async def make(self, work: Callable[[], T], destination: str = "") -> T:
        """Each queue or topic has its own limit, so that a full one holds up no other call."""
        began = now()
        with self._transport.pending.track():
            async with self.slots(destination):
                if now() - max(began, self._transport.last_decision) > self._transport.timeout:
                    raise UnavailableError("the call was not sent, since those before it get no answer or no room")
                return await in_thread(work)

    async def make_if_free(self, work: Callable[[], T], purpose: object, patience: float) -> T | None:
        """Returns None if no slot becomes free within `patience` seconds."""
        slots = self.slots(purpose)
        if not slots.locked():
            async with slots:
                return await in_thread(work)
        entry = asyncio.ensure_future(slots.acquire())  # before Python 3.12, wait_for can swallow a cancellation
        try:
            await asyncio.wait([entry], timeout=None if patience == math.inf else patience)
            return await in_thread(work) if entry.done() and entry.result() else None
        finally:
            if not entry.cancel() and not entry.cancelled():
                slots.release()
