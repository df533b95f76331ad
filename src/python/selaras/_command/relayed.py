"""A child process's side of a job, whose lease and connection the worker has."""

from __future__ import annotations

import itertools
import math
import queue
from collections.abc import Callable
from typing import Any

from .. import _errors
from .._locks.lease import Lease
from .._messages.interceptors import Interceptor
from .._messages.messages import Message
from .._support.threads import Flag, now, run_pooled_or_here
from .._tasks.kinds import Kind
from .channel import Channel, Frame

_PROGRESS_SECONDS = 0.1
_numbers = itertools.count()


class RelayedJob:
    def __init__(
        self,
        channel: Channel,
        kind: Kind,
        interceptors: tuple[Interceptor, ...],
        delivery: dict[str, Any],
        lease: float,
        renewed: float,
    ) -> None:
        self._channel = channel
        self._aborting, self._ended = Flag(), Flag()
        self._questions: dict[int, queue.SimpleQueue[Frame | None]] = {}
        self._next_progress = -math.inf
        self._is_progress_due = False
        self.kind = kind
        self.run = kind.new_run(interceptors, self._aborting)
        self._lease = _Lease(f"the lease on the message {delivery['message_id']} of {kind.queue!r}", lease, renewed)
        self._lease.refresh = self._ask
        message = _Message(self._lease, kind.queue, delivery, self.run.fail, lambda _, text: self._ask(text))
        message._on_progress = self._report_soon
        self._receipt, self._cancel = message._receipt, message._cancel
        self.run.messages = [message]  # the only reference, so that a large body is freed when the run ends

    def hear(self, frame: Frame) -> None:
        match frame:
            case ("cancel",) if self._cancel:
                self._cancel.set()
            case "lost", why, is_gone, is_shutdown:
                if is_shutdown:
                    self._aborting.set()
                self._lease.lose(why, is_gone)
            case "answer", number, renewed, failure if answers := self._questions.pop(number, None):
                self._lease.sent = renewed
                answers.put(failure)

    def end(self) -> Frame:
        """Returns the nack, the result and the last progress."""
        (message,) = self.run.claim()
        self.run.end()
        self._ended.set()
        return message._nack, message._result, message._progress

    def _ask(self, checkpoint: bytes | None = None) -> None:
        """Learns of the latest renewal, after saving the checkpoint if there is one. The worker's timeout applies."""
        number = next(_numbers)
        answers = self._questions[number] = queue.SimpleQueue()
        with self._ended.listening(lambda: answers.put(("LockLostError", "the attempt has ended"))):
            self._send("ask", number, checkpoint)
            failure = answers.get()
        if failure and checkpoint is not None:
            raise getattr(_errors, failure[0], _errors.SelarasError)(*failure[1:])

    def _report_soon(self) -> None:
        """A tight loop must not keep the worker busy."""
        if self._is_progress_due:
            return
        if now() >= self._next_progress:
            return self._report(0)
        self._is_progress_due = True
        run_pooled_or_here(lambda: self._report(_PROGRESS_SECONDS))

    def _report(self, delay: float) -> None:
        self._ended.wait(delay)
        self._next_progress, self._is_progress_due = now() + _PROGRESS_SECONDS, False
        for message in self.run.messages:
            self._send("progress", message._progress)

    def _send(self, verb: str, *fields: object) -> None:
        if not self._lease.is_ours():
            raise self._lease.loss()
        if not self._ended.is_set():
            self._channel.send(verb, self._receipt, *fields)


class _Lease(Lease):
    """Asks the worker only when the last known renewal has run out. Both processes read the same clock."""

    refresh: Callable[[], None]

    def left(self) -> float:
        if super().left() <= 0 and not self._is_over:
            self.refresh()
        return super().left()


class _Message(Message):
    _on_progress: Callable[[], None]

    def progress(self, value: Any) -> None:
        super().progress(value)
        if self._lease.is_ours():
            self._on_progress()
