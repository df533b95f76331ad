"""Turns the free slots of a pool into credit."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any, Generic, TypeVar

from .._support.threads import now
from .grants import Carrier, Grant, Result
from .members import Member
from .receiver import Receiver

M = TypeVar("M", bound=Member)

POLL_MAX = 100
_EMPTY_SECONDS = 0.1
"""The least time between two grants that a node answers with nothing."""


class Slots(Generic[M]):
    """Has at most one open grant, and no credit without a free slot. Only the receiver's loop changes it."""

    def __init__(self, receiver: Receiver, concurrency: int, is_shared: bool) -> None:
        self.receiver = receiver
        self.id = next(receiver.pool_ids)
        self.concurrency = concurrency
        self.is_shared = is_shared
        """False for the pool of a plain worker."""
        self.has_been_served = False
        self.unready: Callable[[], int] = lambda: 0
        """Counts the slots that cannot take a message yet, since their processes are starting."""
        self.workers: tuple[M, ...] = ()
        self._lingering: list[M] = []
        """Ended workers whose abandoned handlers still take slots."""
        self._active: list[M] = []
        self._queues: list[dict[str, Any]] = []
        self._number = 0
        self._open: tuple[Grant, Carrier] | None = None
        self._granted: list[M] = []
        self._is_due = self._is_paused = False
        self._has_grown = False
        """Whether a worker has joined since the latest grant."""

    def add(self, worker: M) -> None:
        self.workers += (worker,)
        self._has_grown = True
        self.receiver.add(self)
        self.refresh_soon()

    def remove(self, worker: M) -> None:
        self.workers = tuple(it for it in self.workers if it is not worker)
        self._lingering = [it for it in (*self._lingering, worker) if it._busy()]
        self.refresh_soon()

    def open_poll_of(self, worker: M) -> str | None:
        return self._open[0].poll_id if self._open and worker in self._granted else None

    def refresh_soon(self) -> None:
        """Changes that arrive together share a grant."""
        if not self._is_due:
            self._is_due = True
            self.receiver.loop.post(self._refresh)

    def carry_credit(self) -> tuple[dict[str, Any], Callable[[], None]]:
        """Returns the fields with which an acknowledgement carries the next grant, and a task for its end."""
        carrier = self.receiver.carrier
        if self._open or not carrier:
            return {}, self.refresh_soon
        grant = self._next_grant()
        if not (grant and carrier.can_carry(grant)):
            return {}, self.refresh_soon
        self._open = grant, carrier
        return carrier.carry(grant), partial(self._repeat, grant, carrier)

    def _repeat(self, grant: Grant, carrier: Carrier) -> None:
        """The acknowledgement may have gone to another node, which ignores its credit."""
        if self._open == (grant, carrier) and not grant.is_ending:
            carrier.give(grant)

    def _refresh(self) -> None:
        self._is_due = False
        if self._open:
            self._raise_total(*self._open)
            self._hurry_if_outdated(*self._open)
        elif not self.workers:
            self.receiver.remove(self)
        elif (carrier := self.receiver.carrier) and (grant := self._next_grant()):
            self._has_grown = False
            self._open = grant, carrier
            carrier.give(grant)

    def _hurry_if_outdated(self, grant: Grant, carrier: Carrier) -> None:
        stops = [it._stopping.is_set() for it in self._granted]
        skips_one = len(self._granted) < len(self.workers) and any(
            it.queue not in grant.limits and it._room() for it in self.workers
        )
        if (any(stops) or skips_one) and not grant.is_ending:
            grant.is_ending = True
            carrier.hurry(grant, all(stops))

    def _raise_total(self, grant: Grant, carrier: Carrier) -> None:
        if grant.next_lease and (total := grant.received + sum(self._rooms(self._free()).values())) > grant.most:
            grant.most = total
            carrier.give(grant)

    def _free(self) -> int:
        free = 0 if self._is_paused else self.concurrency - sum(it._busy() for it in (*self.workers, *self._lingering))
        return free - self.unready()  # read last, since a slot becomes unready before its run ends

    def _rooms(self, free: int) -> dict[M, int]:
        """Only a pool of one queue can have a handler of lists."""
        return {it: min(n * it._size, POLL_MAX) for it in self.workers if (n := min(it._room(), free)) > 0}

    def _next_grant(self) -> Grant | None:
        if (free := self._free()) <= 0 and not self._has_grown:
            return None
        rooms = self._rooms(free)
        active = [it for it in self.workers if it in rooms or not it._stopping.is_set()]
        if active != self._active:
            self._active, self._queues = active, [it._entry for it in active]
        # A full pool names its new queues in a grant that skips them all, so that the console knows their consumer.
        if not (rooms or (self._has_grown and self.is_shared and active)):
            return None
        self._number += 1
        self._granted = list(rooms)
        most = min(sum(rooms.values()), max(free, *rooms.values()), POLL_MAX) if rooms else 1
        limits = {worker.queue: room for worker, room in rooms.items()}
        size = self.concurrency if self.is_shared else None
        # A short list takes a whole slot, and a single slot is spent by any result.
        stands = not self.is_shared and active[0]._size == 1 and self.concurrency > 1
        return Grant(self.id, self._number, most, self._queues, limits, self._take, size, stands, is_ending=not rooms)

    def _take(self, grant: Grant, result: Result) -> None:
        granted = self._granted
        if result.is_last:
            self._open, self._granted = None, []
        self.refresh_soon()
        self.has_been_served |= grant.is_accepted or result.shows_success()
        is_for_all = not result.outcomes or grant.is_accepted or grant.is_ending
        count = sum(
            it._take(grant, result)
            for it in granted
            if is_for_all or it.queue in result.outcomes or it._stopping.is_set()
        )
        if result.is_answer and not (count or grant.is_ending) and all(it._room() for it in granted):
            self._pause(grant.sent + _EMPTY_SECONDS - now())

    def _pause(self, seconds: float) -> None:
        self._is_paused = seconds > 0
        if self._is_paused:
            self.receiver.loop.later(seconds, partial(self._pause, 0))
        else:
            self.refresh_soon()
