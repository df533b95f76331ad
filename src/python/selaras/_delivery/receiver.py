"""Connects all pools of a client to the best node."""

from __future__ import annotations

import itertools
from functools import partial

from .._errors import SelarasError
from .._support.threads import backoff, log, now, run_pooled_or_here
from .._transport.transport import Transport, Way
from .grants import Carrier, Surroundings
from .loop import Chores, Loop
from .members import Members
from .polls import Polls
from .subscription import Subscription

_TICK_SECONDS = 1
_STABLE_SECONDS = 5


class Receiver:
    """Belongs to one process. Its loop is the only thread that idle workers need."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._pools: dict[Members, None] = {}
        self._troubles = 0
        self._latest_trouble = 0.0
        self._is_ticking = self._is_finding = False
        self.loop = Loop("workers", self._fail)
        self.heartbeats = Chores(self.loop)
        self.chores = Chores(self.loop)
        self.pool_ids = itertools.count(1)
        self.carrier: Carrier | None = None
        """Takes the next grants."""

    def add(self, pool: Members) -> None:
        self._pools[pool] = None
        if not self._is_ticking:
            self._tick()
        elif not self.carrier:
            self._find_way()

    def remove(self, pool: Members) -> None:
        self._pools.pop(pool, None)
        if self.carrier and self._pools:
            self.carrier.drop(pool.id)
        else:
            self._replace(None)

    def _tick(self) -> None:
        self._is_ticking = bool(self._pools)
        if self._is_ticking:
            self.loop.later(_TICK_SECONDS, self._tick)
            self._find_way()
            for pool in self._pools:
                for worker in pool.workers:
                    worker._check_handlers()

    def _find_way(self, pause: float = 0) -> None:
        if not self._is_finding:
            self._is_finding = True
            self.loop.later(pause, partial(run_pooled_or_here, self._look_for_way))

    def _look_for_way(self) -> None:
        """Blocks, since it asks for the token and opens the link."""
        found: Way | SelarasError | None = None
        try:
            found = self._transport.way_to_master() if self._pools else None
        except SelarasError as failure:
            found = failure
        finally:
            self.loop.post(partial(self._use, found))

    def _use(self, found: Way | SelarasError | None) -> None:
        self._is_finding = False
        if not self._pools or found is None:
            return
        if isinstance(found, Way):
            return self._follow(found)
        if not self.carrier:
            for pool in self._pools:
                for worker in pool.workers:
                    worker._note_failure(found)
            self._find_way(self._pause_after_trouble())

    def _follow(self, way: Way) -> None:
        old = self.carrier
        if old and (old.way.node, old.way.link) == (way.node, way.link):
            old.way = way
            return
        surroundings = Surroundings(self.loop, self._note_trouble, self._find_way)
        self._replace(Subscription(way, way.link, surroundings) if way.link else Polls(way, surroundings))
        for pool in self._pools:
            pool.refresh_soon()

    def _replace(self, carrier: Carrier | None) -> None:
        old, self.carrier = self.carrier, carrier
        if old:
            old.retire()

    def _note_trouble(self, carrier: Carrier) -> None:
        if carrier is self.carrier:
            self._replace(None)
            self._find_way(self._pause_after_trouble())

    def _pause_after_trouble(self) -> float:
        self._troubles = self._troubles + 1 if now() - self._latest_trouble < _STABLE_SECONDS else 0
        self._latest_trouble = now()
        return backoff(self._troubles)

    def _fail(self, failure: BaseException) -> None:
        log.error("the workers stop, since they cannot keep their leases", exc_info=failure)
        for pool in self._pools:
            for worker in pool.workers:
                worker._fail(failure)
