"""Takes the messages of a queue for a handler, and settles them."""

from __future__ import annotations

import math
import os
import threading
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from typing import Any, TypedDict

from .._delivery.grants import Grant, Result
from .._delivery.slots import POLL_MAX, Slots
from .._errors import UnavailableError
from .._locks.lease import LEASE_MIN_SECONDS
from .._messages.interceptors import Interceptor
from .._messages.messages import Message
from .._support.threads import Cancelled, Flag, log, now, run_pooled_or_here, spawn
from .._transport.shared import SHARED_MAX_BYTES, SharedCalls
from .._values import Duration, given, seconds, to_json, whole_number
from .consumer import Consumer
from .extensions import Extensions
from .handling import Handler, Handlers, Run, current_run
from .intake import Intake
from .variables import Variables, decimal_context

_UNSETTLED_MAX = 200
"""So many finished messages may wait for their acknowledgements, before the worker takes no more."""
_ABORT_SECONDS = 2
_LAST_RESULT_SECONDS = 2.5
"""How long a stopping worker waits for the result of its open grant."""
_RANK_MAX = 1000


class WorkerOptions(TypedDict, total=False):
    concurrency: int
    lease: Duration
    selector: str | None
    time_limit: Duration | None


@dataclass(frozen=True)
class Work:
    queue: str
    handler: Handler
    handlers: Handlers
    size: int | None
    """None unless the handler takes lists."""
    concurrency: int
    lease: float
    selector: str | None
    time_limit: float
    priority: int
    weight: int
    interceptors: tuple[Interceptor, ...] = ()
    variables: Variables = field(default_factory=decimal_context)
    survives_exit: bool = False
    """Whether sys.exit() in a handler only fails its attempt."""

    @staticmethod
    def of(
        queue: str,
        handler: Handler,
        handlers: Handlers,
        size: int | None,
        slots: int,
        /,
        *,
        concurrency: int | None = None,
        lease: Duration = 30,
        selector: str | None = None,
        time_limit: Duration | None = None,
        priority: int = 0,
        weight: int = 1,
    ) -> Work:
        if not isinstance(selector, str | None):
            raise TypeError(f"selector must be a string, not {selector!r}")
        return Work(
            queue,
            handler,
            handlers,
            None if size is None else whole_number("size", size, 1, POLL_MAX),
            slots if concurrency is None else min(whole_number("concurrency", concurrency, 1), slots),
            seconds("lease", lease, LEASE_MIN_SECONDS),
            selector,
            math.inf if time_limit is None else seconds("time_limit", time_limit, 0.001),
            whole_number("priority", priority, 0, _RANK_MAX),
            whole_number("weight", weight, 1, _RANK_MAX),
        )


class Worker:
    """Takes a message only when a handler is free for it. It has no thread: the receiver's loop drives it."""

    def __init__(self, consumer: Consumer, work: Work, slots: Slots[Worker]) -> None:
        self._consumer = consumer
        self._work = work
        self._slots = slots
        self._loop = slots.receiver.loop
        self._size = work.size or 1
        self._entry = consumer.entry | given(
            priority=work.priority or None, weight=work.weight if work.weight > 1 else None
        )
        to_json(self._entry)  # refuses text that cannot be sent, which would otherwise fail all workers
        self._owner = os.getpid()
        self._changed = threading.Condition(threading.Lock())
        self._runs: set[Run] = set()
        """Those that take the place of a handler."""
        self._held: list[Run] = []
        """Those of them that wait for an earlier acknowledgement."""
        self._renewing = 0
        """The number of further runs, whose leases are being extended before their first use."""
        self._unsettled: set[str] = set()
        """The receipts of finished messages whose acknowledgements are open."""
        self._unsettled_repeats: set[str] = set()
        self._acks = SharedCalls(self._acknowledge)
        self._extensions = Extensions(consumer, self._open_runs, self._give_up)
        self._stopping, self._aborting, self._abandoned, self._ended = Flag(), Flag(), Flag(), Flag()
        self._intake = Intake(consumer, slots, work.concurrency, self._stopping, self._advance)
        self._last_result_due = math.inf
        self._is_watching = self._is_beating = self._is_closing = False
        self.queue = consumer.queue
        self.failure: BaseException | None = None
        """Why the worker has stopped by itself, such as a refusal of its first call or the exit of a handler."""
        self._loop.post(partial(slots.add, self))

    @property
    def running(self) -> bool:
        """Whether the worker takes messages or has handlers at work. It is false in a forked process."""
        return self._owner == os.getpid() and not self._ended.is_set()

    @property
    def healthy(self) -> bool:
        """False if the worker has stopped, or if all its handlers are stuck: told to stop, but still running."""
        return self.running and not self._is_stuck()

    def stop(self, grace: Duration = 25) -> bool:
        """Takes no more messages, and waits for the running handlers. Returns False if they outlast `grace`."""
        return stop_all([self], seconds("grace", grace))

    def _is_stuck(self) -> bool:
        stuck = {it: sum(run.is_stuck() for run in it._open_runs()) for it in self._slots.workers if it._runs}
        return stuck.get(self, 0) >= self._work.concurrency or sum(stuck.values()) >= self._slots.concurrency

    def _begin_stop(self) -> None:
        if not self._stopping.is_set():
            self._last_result_due = now() + _LAST_RESULT_SECONDS
            self._stopping.set()
            self._loop.post(partial(self._loop.later, _LAST_RESULT_SECONDS, self._advance))
            self._loop.post(self._advance)

    def _abort(self) -> None:
        self._aborting.set()
        for run in self._open_runs():
            for message in run.messages:
                message._lease.lose("its worker stops")

    def _abandon(self) -> None:
        self._abandoned.set()
        self._loop.post(self._advance)

    def _fail(self, failure: BaseException) -> None:
        self.failure = self.failure or failure
        self._begin_stop()
        self._abort()

    def _open_runs(self) -> list[Run]:
        with self._changed:
            return list(self._runs)

    def _is_idle(self) -> bool:
        return not (self._runs or self._unsettled) or self._abandoned.is_set()

    def _await(self, condition: Callable[[Worker], bool], end: float) -> bool:
        with self._changed:
            return self._changed.wait_for(lambda: condition(self), min(end - now(), threading.TIMEOUT_MAX))

    def _busy(self) -> int:
        return len(self._runs) + self._renewing

    def _room(self) -> int:
        """Returns for how many handlers it wants messages.

        A message that ends the program must not take the same finished ones with it again, until all are dead.
        """
        concurrency = self._work.concurrency
        is_behind = self._unsettled_repeats or len(self._unsettled) >= max(_UNSETTLED_MAX, concurrency)
        return 0 if is_behind or self._stopping.is_set() or not self._intake.is_ready else concurrency - self._busy()

    def _note_failure(self, failure: Exception) -> None:
        self._intake.note_failure(failure)

    def _take(self, grant: Grant, result: Result) -> int:
        """Starts handlers for its share of a result, and returns the number of messages."""
        answer, size, start = self._intake.take(grant, result), self._size, grant.lease_start(result)
        deliveries = answer.get("messages") or ([answer] if "receipt" in answer else [])
        limit = answer.get("time_limit_ms", math.inf) / 1000
        runs = [self._run_of(deliveries[at : at + size], start, limit) for at in range(0, len(deliveries), size)]
        for run in runs:
            run.is_of_backlog = len(deliveries) == grant.limits[self.queue] > 1 or grant.received == grant.most
        if runs and runs[0].messages[0]._lease.is_stale():
            self._renewing += len(runs)
            run_pooled_or_here(partial(self._renew, runs))
        else:
            self._admit(runs)
        return len(deliveries)

    def _run_of(self, deliveries: list[dict[str, Any]], sent: float, queue_limit: float) -> Run:
        work, limit = self._work, min(self._work.time_limit, queue_limit)
        run = Run(work.handler, work.size is not None, limit, self._stopping, self._aborting, self._settle)
        run.interceptors, run.variables = work.interceptors, work.variables
        if queue_limit < math.inf:
            run.server_clock_start = run.received
        run.messages = [self._consumer.message_of(delivery, sent, run.fail) for delivery in deliveries]
        return run

    def _renew(self, runs: list[Run]) -> None:
        try:
            self._consumer.extend_or_end([message for run in runs for message in run.messages], self._stopping)
        finally:
            self._loop.post(partial(self._admit, runs, len(runs)))

    def _admit(self, runs: list[Run], renewed: int = 0) -> None:
        self._renewing -= renewed
        if runs:
            with self._changed:
                self._runs.update(runs)
            self._held += runs
        if runs and not self._is_watching:
            self._is_watching = True
            self._loop.later(self._extensions.pause_max, self._watch_leases)
        if (runs or self._intake.is_active) and not self._is_beating:
            self._is_beating = True
            self._loop.later(self._intake.heartbeat_seconds, self._beat)
        self._advance()

    def _advance(self) -> None:
        """Does whatever the latest change allows."""
        self._slots.refresh_soon()
        if self._held and (self._stopping.is_set() or not self._awaits_acknowledgement()):
            self._start_held()
        if self._intake.failure and not self.failure:
            self.failure = self._intake.failure
            log.error("the worker of %r has stopped: %s", self.queue, self.failure)
            self._begin_stop()
        if self._stopping.is_set():
            self._close_if_done()

    def _awaits_acknowledgement(self) -> bool:
        """The only handler may end the program, which must not bring back the message before."""
        if self._slots.concurrency == 1:
            return any(it._unsettled for it in self._slots.workers)
        return self._work.concurrency == 1 and bool(self._unsettled)

    def _start_held(self) -> None:
        runs, self._held = self._held, []
        if not self._stopping.is_set():
            try:
                return self._work.handlers.start(runs)
            except RuntimeError as failure:  # the process can start no more threads, or the event loop is closed
                self._intake.failure = failure
        for run in runs:
            run.end()

    def _close_if_done(self) -> None:
        open_poll = self._slots.open_poll_of(self)
        awaits_result = open_poll and now() < self._last_result_due
        if self._is_closing or awaits_result or self._renewing or self._intake.is_withdrawing or not self._is_idle():
            return
        self._is_closing = True
        close = partial(self._consumer.close, open_poll or self._intake.withdrawn)
        self._slots.receiver.chores.add(close, lambda _: self._end())

    def _end(self) -> None:
        self._slots.remove(self)
        self._work.handlers.trim()
        self._ended.set()

    def _watch_leases(self) -> None:
        self._is_watching = bool(self._runs) and not self._ended.is_set()
        if self._is_watching:
            self._loop.later(self._extensions.look(self._ended), self._watch_leases)

    def _check_handlers(self) -> None:
        if self._work.handlers.is_broken():
            self._begin_stop()
            for run in self._open_runs():
                run.fail(UnavailableError("the event loop of the worker is closed"), run.messages)
                run.end()

    def _beat(self) -> None:
        self._is_beating = bool(self._runs or self._unsettled or self._intake.is_active) and not self._is_closing
        if not self._is_beating:
            return
        again = partial(self._loop.later, self._intake.heartbeat_seconds, self._beat)
        if self._is_stuck():
            self._intake.warn("stuck", "takes no messages, because all its handlers are stuck")
            if not any(message._lease.is_held() for run in self._open_runs() for message in run.messages):
                return again()  # so another worker can become the single active consumer
        self._slots.receiver.heartbeats.add(partial(self._consumer.heartbeat, self._ended), lambda _: again())

    def _settle(self, run: Run) -> None:
        """Does not block, since an event loop may call it."""
        if run.exit and not self._work.survives_exit:
            self.failure = run.exit
            self._begin_stop()
        messages = run.claim()
        done = [message for message in messages if message._nack is None]
        failed = [message for message in messages if message._nack is not None]
        with self._changed:
            self._unsettled.update(message._receipt for message in done)
            self._unsettled_repeats.update(message._receipt for message in done if message.deliveries > 1)
        if done and not failed and self._slots.concurrency == 1 and not any(map(_needs_own_call, done)):
            return self._loop.post(partial(self._acknowledge_with_credit, run, done))
        for message in done:
            if _needs_own_call(message):
                run_pooled_or_here(partial(self._acknowledge, [message]))
                continue
            # The only handler, the next message of a key, or whoever has submitted a job may wait for this one.
            may_gather = self._work.concurrency > 1 and message.key is None and message.deliveries == 1
            self._acks.add(message, may_gather and (message.job_id is None or run.is_of_backlog))
        # The next grant need not wait for an acknowledgement. But it must not overtake a message that comes back.
        if not failed:
            return self._forget(run)
        run_pooled_or_here(partial(self._give_back, failed, partial(self._forget, run)))

    def _give_up(self, run: Run) -> None:
        if messages := run.give_up():
            receipts = [message._receipt for message in messages]
            with self._changed:
                self._unsettled.update(receipts)
            run_pooled_or_here(partial(self._give_back, messages, partial(self._note_settled, receipts)))

    def _forget(self, run: Run) -> None:
        with self._changed:
            self._runs.discard(run)
            self._changed.notify_all()
        self._loop.post(self._advance)

    def _acknowledge_with_credit(self, run: Run, messages: list[Message]) -> None:
        """The node then leases the next message in the same round trip to Redis."""

        def acknowledge() -> None:
            try:
                self._acknowledge(messages, credit)
            finally:
                self._loop.post(on_end)

        self._forget(run)
        credit, on_end = self._slots.carry_credit()
        run_pooled_or_here(acknowledge)

    def _give_back(self, messages: list[Message], on_end: Callable[[], None]) -> None:
        try:
            with suppress(Cancelled):  # the messages come again when their leases end
                self._consumer.nack(messages, self._stopping, self._abandoned)
        finally:
            on_end()

    def _acknowledge(self, messages: list[Message], credit: dict[str, Any] | None = None) -> None:
        try:
            with suppress(Cancelled):
                self._consumer.ack(messages, self._note_settled, self._stopping, self._abandoned, credit)
        finally:
            self._note_settled([message._receipt for message in messages])

    def _note_settled(self, receipts: list[str]) -> None:
        with self._changed:
            if self._unsettled.isdisjoint(receipts):
                return
            self._unsettled.difference_update(receipts)
            self._unsettled_repeats.difference_update(receipts)
            self._changed.notify_all()
        self._loop.post(self._advance_after_acknowledgement)

    def _advance_after_acknowledgement(self) -> None:
        for worker in self._slots.workers if self._slots.concurrency == 1 else ():
            if worker._held:
                worker._advance()
        self._advance()


def _needs_own_call(message: Message) -> bool:
    return message._has_news() or len(message._result or b"") > SHARED_MAX_BYTES


def stop_all(workers: Collection[Worker], grace: float) -> bool:
    """Stops the workers together. Returns False if a handler outlasts `grace`."""
    running = [it for it in workers if it.running]
    for worker in running:
        worker._begin_stop()
    own = [it for it in running if current_run.get() in it._runs]
    if own:  # a handler cannot wait for its own end
        spawn("stop", partial(_await_stop, own, now() + grace))
    return _await_stop([it for it in running if it not in own], now() + grace)


def _await_stop(workers: list[Worker], end: float) -> bool:
    late = _await_each(workers, Worker._is_idle, end)
    for worker in late:
        worker._abort()
    for worker in _await_each(late, Worker._is_idle, now() + _ABORT_SECONDS):
        for run in worker._open_runs():
            worker._give_up(run)
    _await_each(late, lambda it: not it._unsettled, now() + _ABORT_SECONDS)
    for worker in late:
        worker._abandon()
    end = now() + 4 * _ABORT_SECONDS
    for worker in workers:
        worker._ended.wait(max(0, end - now()))
    return not late


def _await_each(workers: list[Worker], condition: Callable[[Worker], bool], end: float) -> list[Worker]:
    """Returns those for which the condition does not hold in time."""
    return [it for it in workers if not it._await(condition, end)]
