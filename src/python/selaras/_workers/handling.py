"""One call of a handler, and the threads that make such calls."""

from __future__ import annotations

import contextvars
import inspect
import math
import queue
import threading
from collections.abc import Callable
from typing import Any, Protocol

from .._messages.interceptors import Interceptor, around
from .._messages.messages import Message
from .._messages.traces import continue_trace
from .._support.threads import Flag, now, spawn
from .failures import log_failure, nack_of, overdue, stack_trace_of
from .results import keep_result, keep_results
from .variables import Variables, inherit

UNTRIED = {"untried": True}
STOP_SECONDS = 1
"""How long a handler may take to stop after its time limit, or after its message was taken away."""
_CANCEL_SECONDS = 10
"""How long it may take to stop after a cancellation, before it counts as stuck."""
_IDLE_SECONDS = 10

Handler = Callable[[list[Message]], object]

current_run: contextvars.ContextVar[Run | None] = contextvars.ContextVar("current_run", default=None)


def current_message() -> Message:
    """Returns the message of the running task or handler, for its progress, checkpoints and cancellation."""
    run = current_run.get()
    if run is None or run._takes_list or not (messages := run.messages):
        raise LookupError("current_message() needs a running task, or the handler of a single message")
    return messages[0]


class Run:
    """One call of a handler, for one message or a list. It notes what is to become of each."""

    def __init__(
        self,
        handler: Handler,
        takes_list: bool,
        time_limit: float,
        stopping: Flag,
        aborting: Flag,
        on_end: Callable[[Run], None],
    ) -> None:
        self.handler = handler
        self._takes_list = takes_list
        self._time_limit = time_limit
        self._stopping = stopping
        self._aborting = aborting
        self._on_end = on_end
        self._mutex = threading.Lock()
        self._has_ended = self._is_claimed = False
        self._stuck_at = math.inf
        self._overdue: str | None = None
        self._logged: BaseException | None = None
        self.messages: list[Message] = []
        self.variables: Variables = {}
        self.interceptors: tuple[Interceptor, ...] = ()
        self.is_of_backlog = False
        """Whether more messages were ready than its poll could take."""
        self.received = now()
        self.began = self.deadline = math.inf
        self.server_clock_start = math.inf
        """When the server started to count towards the time limit of the queue, if that has one."""
        self.exit: SystemExit | None = None

    def begin(self) -> bool:
        """Prepares the context of the handler. Returns False if the messages are to go back untried."""
        if self._stopping.is_set() or not all(message._lease.is_held() for message in self.messages):
            return False
        with self._mutex:
            if self._is_claimed:
                return False
            self.began = now()
        self.deadline = self.began + self._time_limit
        inherit(self.variables)
        current_run.set(self)
        if len(self.messages) == 1:
            continue_trace(self.messages[0].traceparent, self.messages[0].tracestate)
        return True

    def call(self) -> None:
        with around(self.interceptors, self.messages[0]):
            try:
                result = self.handler(batch := list(self.messages))
            except BaseException as failure:
                self.log_in_context(failure)
                raise
        self.returned(result, batch)

    def log_in_context(self, failure: BaseException) -> None:
        """Logs the handler's exception before the interceptors take away its context, such as a request ID."""
        if self.interceptors and not self._has_ended and (message := self.messages[0])._nack is None:
            log_failure(failure, message.queue, [message])
            self._logged = failure

    def returned(self, result: object, batch: list[Message]) -> None:
        """A handler may have returned early because of a loss, so that message has failed.

        But a stop, a time limit or a lease that has run out costs no finished work, if the handler has not known of it.
        `batch` is the list as the handler has left it.
        """
        _refuse_unrun(result)
        for message in self.messages:
            if message._knows_of_loss or message._lease.is_gone:
                message.fail(message._lease.loss())
        if self._takes_list:
            keep_results(self.messages, result, is_reordered=batch != self.messages)
        else:
            keep_result(self.messages[0], result)

    def fail(self, failure: BaseException, messages: list[Message], is_shutdown: bool = False) -> None:
        """Keeps only the text of the failure, since that refers to all the memory of its handler."""
        if isinstance(failure, SystemExit):
            self.exit = failure
        logged, self._logged = self._logged, None
        if not self._has_ended and (failed := [message for message in messages if message._nack is None]):
            if failure is not logged:
                log_failure(failure, failed[0].queue, failed)
            nack = self._nack(nack_of(failure, is_shutdown or self._aborting.is_set()))
            if any(message.job_id is not None for message in failed):
                nack["stack_trace"] = stack_trace_of(failure)
            for message in failed:
                message._nack = nack

    def adopt(self, nack: dict[str, Any] | None, result: bytes | None) -> None:
        """Takes over the outcome of a handler that has run in another process."""
        message = self.messages[0]
        message._result = result
        if nack and message._nack is None:
            message._nack = self._nack(nack)

    def _nack(self, members: dict[str, Any]) -> dict[str, Any]:
        return overdue(members, self._overdue) if self._overdue else members

    def watch(self, moment: float) -> None:
        """Interrupts the handler at its time limit, and notes by when it should have stopped."""
        if moment >= self.deadline and not self._overdue and not self._aborting.is_set():
            self._overdue = f"the handler exceeded the time limit of {round(self._time_limit * 1000)} ms"
            for message in self.messages:
                message._lease.lose(self._overdue)
        if all(message._lease.is_gone for message in self.messages):
            self._stuck_at = min(self._stuck_at, moment + STOP_SECONDS)
        elif all(message.cancel_requested for message in self.messages):
            self._stuck_at = min(self._stuck_at, moment + _CANCEL_SECONDS)

    def is_stuck(self) -> bool:
        return not self._has_ended and (self._is_claimed or now() >= self._stuck_at)

    def give_up(self) -> list[Message]:
        """Returns the messages to nack without waiting for the handler, which keeps its slot until it ends."""
        messages = self.claim()
        error = f"{self._overdue or 'the worker has stopped'}; the handler may still be running"
        for message in messages:
            message._nack = message._nack or self._nack({"error": error, "excused": True})
        return messages

    def claim(self) -> list[Message]:
        """Returns the messages to the first caller, who must settle them."""
        with self._mutex:
            messages = [] if self._is_claimed else self.messages
            self._is_claimed = True
        for message in messages:
            message._lease.end()
            if self.began == math.inf:
                message._nack = UNTRIED
        return messages

    def end(self) -> None:
        """Frees the slot and has the messages settled. A second call does nothing."""
        if self._has_ended:
            return
        self._has_ended = True
        self._on_end(self)
        self.messages = []  # they refer to this run


class Handlers(Protocol):
    """Where handlers run. Each run that it gets must come to its end(). None of its methods may block."""

    def start(self, runs: list[Run]) -> None:
        """Raises RuntimeError if it can start none of them."""

    def is_broken(self) -> bool:
        """Whether no run can begin or end any more."""

    def trim(self) -> None:
        """Frees what no run is using, since a worker has ended."""


class HandlerThreads:
    """Starts threads as they are needed, and ends idle ones. Each run has a new context, but thread locals stay."""

    def __init__(self, keeps_idle: bool = False) -> None:
        self._idle_seconds = None if keeps_idle else _IDLE_SECONDS
        self._runs: queue.SimpleQueue[Run | None] = queue.SimpleQueue()
        self._mutex = threading.Lock()
        self._threads = self._open_runs = 0

    def start(self, runs: list[Run]) -> None:
        with self._mutex:
            while self._threads < self._open_runs + len(runs):
                spawn("handler", self._work)
                self._threads += 1
            self._open_runs += len(runs)
        for run in runs:
            self._runs.put(run)

    def is_broken(self) -> bool:
        return False

    def trim(self) -> None:
        for _ in range(self._threads - self._open_runs):
            self._runs.put(None)

    def _work(self) -> None:
        while self._take_next() or not self._may_end():
            pass

    def _take_next(self) -> bool:
        try:
            run = self._runs.get(timeout=self._idle_seconds)
        except queue.Empty:
            return False
        if run:
            contextvars.Context().run(self._handle, run)
        return run is not None

    def _may_end(self) -> bool:
        with self._mutex:
            is_spare = self._threads > self._open_runs
            self._threads -= is_spare
        return is_spare

    def _handle(self, run: Run) -> None:
        try:
            if run.begin():
                run.call()
        except BaseException as failure:
            run.fail(failure, run.messages)
        finally:
            with self._mutex:
                self._open_runs -= 1
            run.end()


def check_handler(handler: object) -> None:
    if not callable(handler):
        raise TypeError(f"the handler must be a function, not {handler!r}")
    if inspect.iscoroutinefunction(handler):
        raise TypeError("a handler with async def needs AsyncSelaras")


def _refuse_unrun(result: Any) -> None:
    """A coroutine or generator has not done its work yet, so its message must not be acknowledged."""
    if result is None:
        return
    if inspect.iscoroutine(result):
        result.close()
    if inspect.isawaitable(result) or inspect.isgenerator(result) or inspect.isasyncgen(result):
        raise TypeError("the handler has returned work that has not run; async def needs AsyncSelaras")
