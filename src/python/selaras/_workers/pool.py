"""Workers that share one limit of concurrent handlers."""

from __future__ import annotations

import os
import threading
from collections.abc import Callable
from typing import TYPE_CHECKING

from .._delivery.receiver import Receiver
from .._delivery.slots import Slots
from .._messages.messages import Message
from .._values import Duration, seconds, whole_number
from .handling import Handler, Handlers, HandlerThreads, check_handler
from .worker import Work, Worker, WorkerOptions, stop_all

if TYPE_CHECKING:
    from typing_extensions import Unpack

QUEUES_MAX = 1000


class PoolWorkerOptions(WorkerOptions, total=False):
    priority: int
    weight: int


class _Members:
    """What a pool has in one process."""

    def __init__(self, slots: Slots[Worker]) -> None:
        self.slots = slots
        self.threads = HandlerThreads()
        self.mutex = threading.RLock()
        self.workers: list[Worker] = []
        self.is_closed = False


class Pool:
    """Runs the handlers of many queues, and takes a message only when a slot is free for it."""

    def __init__(
        self,
        receiver: Callable[[], Receiver],
        start: Callable[[Slots[Worker], Work], Worker],
        concurrency: int,
        is_shared: bool,
    ) -> None:
        self._receiver = receiver
        self._start = start
        self._is_shared = is_shared
        self._by_process: dict[int, _Members] = {}
        self.concurrency = whole_number("concurrency", concurrency, 1)

    def __enter__(self) -> Pool:
        return self

    def __exit__(self, *failure: object) -> None:
        self.close()

    def worker(self, queue: str, handler: Callable[[Message], object], **options: Unpack[PoolWorkerOptions]) -> Worker:
        """Adds a queue. A free slot goes to the highest `priority` that has a message, and among equals by `weight`.

        Both go up to 1,000, as does the number of queues. `concurrency` is a lower limit for this queue alone.
        """
        check_handler(handler)
        return self._add(queue, lambda messages: handler(messages[0]), None, None, options)

    def close(self, grace: Duration = 25) -> bool:
        """Stops all its workers, as Worker.stop does. Returns False if a handler outlasts `grace`."""
        limit, members = seconds("grace", grace), self._members()
        with members.mutex:
            members.is_closed = True
        return stop_all(members.workers, limit)

    def _add(
        self, queue: str, handler: Handler, handlers: Handlers | None, size: int | None, options: WorkerOptions
    ) -> Worker:
        """`size` is None unless the handler takes lists."""
        handlers = handlers or self._members().threads
        return self._add_work(Work.of(queue, handler, handlers, size, self.concurrency, **options))

    def _add_work(self, work: Work) -> Worker:
        members, queue = self._members(), work.queue
        with members.mutex:
            if members.is_closed:
                raise ValueError("the pool is closed")
            members.workers = [it for it in members.workers if it.running]
            if any(it.queue == queue and not it._stopping.is_set() for it in members.workers):
                raise ValueError(f"the pool already has a worker of {queue!r}")
            if sum(not it._stopping.is_set() for it in members.workers) >= QUEUES_MAX:
                raise ValueError(f"a pool is limited to {QUEUES_MAX} queues")
            members.workers.append(self._start(members.slots, work))
            return members.workers[-1]

    def _members(self) -> _Members:
        return self._by_process.get(os.getpid()) or self._by_process.setdefault(
            os.getpid(), _Members(Slots(self._receiver(), self.concurrency, self._is_shared))
        )
