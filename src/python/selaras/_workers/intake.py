"""Whether a worker's queue is worth asking, judged by its latest responses."""

from __future__ import annotations

import math
import random
from collections.abc import Callable
from functools import partial
from typing import Any

from .._delivery.grants import Grant, Interrupted, Result
from .._delivery.slots import Slots
from .._errors import ProblemError, SelarasError, UnavailableError
from .._network.responses import Unreadable, is_untrusted
from .._support.threads import Cancelled, Flag, backoff, log, now
from .consumer import Consumer

_LOG_SECONDS = 20
"""The same reason for getting no work is logged at most this often."""
_QUIET_STANDBY_SECONDS = 2
"""A program that is alive shows that within a second, so a shorter standby is not worth a line."""
_RETRY_AFTER_MAX_SECONDS = 5

_STANDBY_REASONS = {
    "inactive": "another one is the single active consumer, or still holds messages",
    "unconfirmed": "a client that seems to have died holds earlier messages. These come first, when their leases end. "
    "A worker with a concurrency above 1 keeps no order, and would not wait",
}


class Intake:
    """Only the receiver's loop calls it."""

    def __init__(
        self, consumer: Consumer, slots: Slots[Any], concurrency: int, stopping: Flag, on_change: Callable[[], None]
    ) -> None:
        self._consumer = consumer
        self._slots = slots
        self._receiver = slots.receiver
        self._concurrency = concurrency
        self._stopping = stopping
        self._on_change = on_change
        self._holds = self._failures = 0
        self._logged: dict[object, float] = {}
        self._standby_since: float | None = None
        self._untrusted: Exception | None = None
        self._has_polled = self._has_warned = self._has_logged_standby = False
        self.heartbeat_seconds = 1.0
        self.is_active = self.is_withdrawing = False
        self.withdrawn: str | None = None
        self.failure: Exception | None = None
        """Why the worker must stop."""

    @property
    def is_ready(self) -> bool:
        return not (self._holds or self.is_withdrawing or self.failure)

    def take(self, grant: Grant, result: Result) -> dict[str, Any]:
        """Returns the body of the queue's response, or an empty one."""
        outcome = result.outcomes.get(self._consumer.queue)
        self._has_polled |= grant.is_accepted
        if grant.is_accepted:  # an idle subscription has worked, although nothing was delivered
            self._failures = 0
        if isinstance(outcome, SelarasError):
            self._take_failure(outcome, grant, result.pauses.get(self._consumer.queue, 0))
            return {}
        if outcome is None and (not result.is_answer or result.outcomes or grant.is_ending):
            return {}  # the node may not have reached this queue
        if self._has_warned:
            log.info("the worker of %r consumes again", self._consumer.queue)
        self._failures, self._has_polled, self._has_warned = 0, True, False
        if outcome is not None:
            self.heartbeat_seconds = outcome.get("heartbeat_ms", 1000) / 1000
            self.is_active = outcome.get("active", False)
        if outcome and "standby" in outcome:
            self._stand_by(outcome["standby"], grant.sent)
        else:
            self._standby_since, self._has_logged_standby = None, False
        return outcome or {}

    def note_failure(self, failure: Exception) -> None:
        if self._stopping.is_set():
            return
        self._failures += 1
        self._untrusted = failure if is_untrusted(failure) else self._untrusted
        if isinstance(failure, ProblemError) and self._is_mistake(failure):
            self.failure = failure
        elif not self._slots.has_been_served and self._untrusted and self._failures >= self._consumer.node_count:
            self.failure = self._untrusted
        elif self._failures == 1 and isinstance(failure, UnavailableError) and self._slots.has_been_served:
            log.debug("the worker of %r subscribes again: %s", self._consumer.queue, failure)
        else:
            status = getattr(failure, "status", None)
            self._has_warned |= self.warn(status, f"cannot consume, and keeps trying: {failure}")
        self._on_change()

    def warn(self, reason: object, text: str) -> bool:
        if is_due := now() >= self._logged.get(reason, -math.inf) + _LOG_SECONDS:
            self._logged[reason] = now()
            log.warning("the worker of %r %s", self._consumer.queue, text)
        return is_due

    def _is_mistake(self, refusal: ProblemError) -> bool:
        """Only a refusal at the start ends a worker. A forbidden or missing queue must not end its whole pool."""
        if refusal.status == 401:
            return not self._slots.has_been_served
        return not self._has_polled and refusal.status in ((400,) if self._slots.is_shared else (400, 403, 404))

    def _pause(self, seconds: float) -> None:
        self._holds += 1
        self._receiver.loop.later(seconds, self._release)

    def _release(self, *ignored: object) -> None:
        self._holds -= 1
        self._on_change()

    def _take_failure(self, failure: SelarasError, grant: Grant, retry_after: float) -> None:
        # The delivery of an unreadable message must count, so that it ends as a dead letter.
        if failure.may_have_been_applied and not isinstance(failure, Unreadable):
            self.withdrawn, self.is_withdrawing = grant.poll_id, True
            self._withdraw(grant)
        if not isinstance(failure, Interrupted):
            asked = min(retry_after, _RETRY_AFTER_MAX_SECONDS) * random.uniform(1, 1.5)
            self._pause(max(backoff(self._failures + 1), asked))
            self.note_failure(failure)

    def _withdraw(self, grant: Grant) -> None:
        """No later message may overtake those that a lost result has leased."""
        then = partial(self._end_withdrawal, grant, self._stopping.is_set())
        self._receiver.chores.add(
            partial(self._consumer.withdraw, grant.poll_id, grant.next_lease, self._stopping), then
        )

    def _end_withdrawal(self, grant: Grant, was_last: bool, failure: Exception | None) -> None:
        if failure is None or was_last:
            self.is_withdrawing = False
            self._on_change()
        elif isinstance(failure, Cancelled):
            self._withdraw(grant)
        else:
            self.note_failure(failure)
            self._receiver.loop.later(backoff(self._failures), partial(self._withdraw, grant))

    def _stand_by(self, reason: str, sent: float) -> None:
        since = self._standby_since
        self._standby_since = since or sent
        # Several handlers keep no order, so they need not wait for the messages of a dead program. A heartbeat says so.
        if reason == "unconfirmed" and self._concurrency > 1:
            self._holds += 1
            self._receiver.heartbeats.add(partial(self._consumer.heartbeat, self._stopping), self._release)
            if not since:
                return
        if since and sent - since >= _QUIET_STANDBY_SECONDS and not self._has_logged_standby:
            self._has_logged_standby = True
            log.warning("the worker of %r stands by: %s", self._consumer.queue, _STANDBY_REASONS.get(reason, reason))
        self._pause(sent + (0.5 if reason == "inactive" else 0.1) - now())
