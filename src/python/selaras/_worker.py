"""Runs a handler for the messages of a queue."""

from __future__ import annotations

import contextvars
import inspect
import os
import threading
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Any, TypedDict

from ._consumer import Consumer
from ._errors import ProblemError, QueueFullError, SelarasError, UnavailableError
from ._lease import Lease
from ._messages import Message
from ._threads import Cancelled, Flag, log, now, spawn
from ._transport import backoff
from ._values import Duration, millis, seconds

_POLL_MAX = 100
_ERROR_MAX_CHARS = 1000
_ABORT_SECONDS = 2

_handled: contextvars.ContextVar[Lease | None] = contextvars.ContextVar("handled", default=None)
"""In a handler: the lease of its message."""


class WorkerOptions(TypedDict, total=False):
    concurrency: int
    lease: Duration
    selector: str | None
    time_limit: Duration | None


class Reject(Exception):
    """Raised by a handler: the message becomes a dead letter at once."""


class Retry(Exception):
    """Raised by a handler: the message comes again after this delay, and not as the retry policy says."""

    def __init__(self, reason: str = "", *, delay: Duration = 0) -> None:
        super().__init__(reason)
        self.delay_ms = millis("delay", delay)


class Worker:
    """Takes a message only when a handler is free for it, and runs each handler on a thread of its own."""

    def __init__(
        self, consumer: Consumer, handler: Callable[[Message], object], concurrency: int, time_limit: float | None
    ) -> None:
        if not callable(handler):
            raise TypeError(f"the handler must be a function, not {handler!r}")
        if not isinstance(concurrency, int) or concurrency < 1:
            raise ValueError(f"concurrency must be at least 1, not {concurrency!r}")
        self._consumer = consumer
        self._handler = handler
        self._concurrency = concurrency
        self._time_limit = time_limit
        self._owner = os.getpid()
        self._changed = threading.Condition()
        self._leases: set[Lease] = set()
        self._heartbeat_seconds = 1.0
        self._is_active = False
        self._stopping, self._aborting, self._abandoned, self._ended = Flag(), Flag(), Flag(), Flag()
        self.failure: BaseException | None = None
        """Why the worker has stopped by itself: the cluster has refused its first call, or a handler has exited."""
        spawn("worker", self._run)
        spawn("heartbeat", self._beat)

    @property
    def running(self) -> bool:
        """Whether the worker takes messages or has handlers at work. It is false in a forked process."""
        return self._owner == os.getpid() and not self._ended.is_set()

    def stop(self, grace: Duration = 25) -> bool:
        """Takes no more messages, and waits for the running handlers. Returns False if they outlast `grace`."""
        limit = seconds("grace", grace)
        if not self.running:
            return True
        self._begin_stop()
        if _handled.get() in self._leases:  # a handler cannot wait for its own end
            spawn("stop", partial(self._await_stop, limit))
            return True
        return self._await_stop(limit)

    def _await_stop(self, limit: float) -> bool:
        is_clean = self._await_handlers(limit)
        if not is_clean:
            self._aborting.set()
            for lease in self._running_leases():
                lease.lose("its worker stops")
            self._await_handlers(_ABORT_SECONDS)
            self._abandoned.set()
            self._notify()
        self._ended.wait(3 * _ABORT_SECONDS)
        return is_clean

    def _begin_stop(self) -> None:
        self._stopping.set()
        self._notify()

    def _notify(self) -> None:
        with self._changed:
            self._changed.notify_all()

    def _running_leases(self) -> list[Lease]:
        with self._changed:
            return list(self._leases)

    def _await_handlers(self, limit: float) -> bool:
        with self._changed:
            return self._changed.wait_for(
                lambda: not self._leases or self._abandoned.is_set(), min(limit, threading.TIMEOUT_MAX)
            )

    def _run(self) -> None:
        try:
            with suppress(Cancelled):
                self._poll_until_stopped()
            self._consumer.end_polls()
            self._await_handlers(threading.TIMEOUT_MAX)
            self._consumer.close()
        except BaseException as failure:
            self.failure = failure
            log.error("the worker of %r has stopped: %s", self._consumer.queue, failure)
        finally:
            self._ended.set()

    def _poll_until_stopped(self) -> None:
        failures, has_polled = 0, False
        while room := self._await_room():
            try:
                self._poll(room)
            except Cancelled:
                raise
            except Exception as failure:
                if not has_polled and _is_mistake(failure):
                    raise
                if failures % 60 == 0:
                    log.warning("the worker of %r cannot consume, and keeps trying: %s", self._consumer.queue, failure)
                failures += 1
                self._stopping.sleep(backoff(failures))
            else:
                if failures:
                    log.info("the worker of %r consumes again", self._consumer.queue)
                failures, has_polled = 0, True

    def _await_room(self) -> int:
        with self._changed:
            self._changed.wait_for(lambda: len(self._leases) < self._concurrency or self._stopping.is_set())
            return 0 if self._stopping.is_set() else min(self._concurrency - len(self._leases), _POLL_MAX)

    def _poll(self, room: int) -> None:
        answer, sent = self._consumer.poll(room, self._stopping)
        self._heartbeat_seconds = answer.get("heartbeat_ms", 1000) / 1000
        self._is_active = answer.get("active", False)
        deliveries = answer.get("messages") or ([answer] if "receipt" in answer else [])
        for delivery in deliveries:
            lease = self._consumer.lease_of(delivery, sent)
            with self._changed:
                self._leases.add(lease)
            try:
                spawn("handler", partial(self._deliver, delivery, lease))
            except RuntimeError:  # the process can start no more threads
                self._forget(lease)
                raise
        if not deliveries:
            pause = 0.5 if answer.get("standby") == "inactive" else 0.1
            self._stopping.sleep(sent + pause - now())

    def _beat(self) -> None:
        while not self._ended.wait(self._heartbeat_seconds):
            if self._leases or self._is_active:
                self._consumer.heartbeat(self._ended)

    def _deliver(self, delivery: dict[str, Any], lease: Lease) -> None:
        try:
            verb, members = self._handle(delivery, lease)
            self._consumer.settle(verb, {"receipt": delivery["receipt"], **members}, self._stopping, self._abandoned)
        except Cancelled:
            pass  # the message comes again when its lease ends
        finally:
            lease.end()
            self._forget(lease)

    def _forget(self, lease: Lease) -> None:
        with self._changed:
            self._leases.discard(lease)
            self._changed.notify_all()

    def _handle(self, delivery: dict[str, Any], lease: Lease) -> tuple[str, dict[str, Any]]:
        """Returns the verb and the members of the call that settles the message."""
        try:
            may_begin = not self._stopping.is_set() and lease.begin(self._stopping)
        except Exception:
            may_begin = False
        if not may_begin:
            lease.end()
            return "nack", {"untried": True}
        limit = threading.Timer(self._time_limit or 0, lease.lose, ["its handler has reached the time limit"])
        try:
            if self._time_limit:
                limit.start()
            message = Message(lease, self._consumer.queue, delivery)
            _handled.set(lease)
            _refuse_unrun(self._handler(message))
            if message._knows_of_loss:
                raise lease.loss()  # the handler may have returned early for that reason
            return "ack", {}
        except BaseException as failure:
            trace = not isinstance(failure, Reject | Retry)
            log.warning("the message %s of %r has failed", delivery["message_id"], self._consumer.queue, exc_info=trace)
            if isinstance(failure, SystemExit):
                self.failure = failure
                self._begin_stop()
            return "nack", _nack(failure, self._aborting.is_set())
        finally:
            limit.cancel()
            lease.end()


def _is_mistake(failure: Exception) -> bool:
    if isinstance(failure, ProblemError):
        return failure.status in (400, 401, 403, 404)
    return isinstance(failure, ValueError)


def _refuse_unrun(result: object) -> None:
    """A coroutine or generator has not done its work yet, so its message must not be acknowledged."""
    if inspect.iscoroutine(result):
        result.close()
    if inspect.isawaitable(result) or inspect.isgenerator(result) or inspect.isasyncgen(result):
        raise TypeError("the handler has returned work that has not run; async def needs AsyncSelaras")


def _nack(failure: BaseException, is_aborted: bool) -> dict[str, Any]:
    text = type(failure).__name__
    with suppress(Exception):
        text += f": {failure}"
    error = {"error": text[:_ERROR_MAX_CHARS].encode(errors="replace").decode()}
    if isinstance(failure, Reject):
        return {**error, "dead": True}
    if isinstance(failure, Retry):
        return {**error, "delay_ms": failure.delay_ms}
    # Neither a stop nor a failure of the cluster is the fault of the message.
    # A batch that is partly stored is not excused, since each delivery would store that part again.
    cause = failure if isinstance(failure, SelarasError) else failure.__cause__
    if is_aborted or isinstance(cause, UnavailableError | QueueFullError):
        return {**error, "excused": True}
    return error
