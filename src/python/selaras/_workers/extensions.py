"""Extends the leases of the messages of one worker."""

from __future__ import annotations

import math
from collections.abc import Callable
from contextlib import suppress
from functools import partial

from .._messages.messages import Message
from .._support.threads import Cancelled, Flag, now, run_pooled_or_here
from .._transport.shared import ENTRIES_MAX
from .consumer import Consumer
from .handling import STOP_SECONDS, Run

_PAUSE_MIN_SECONDS = 0.002
_PAUSE_MAX_SECONDS = 0.1
_LATE_SECONDS = 0.15
"""With the pause above, this is the wait for a handler that the time limit of a queue allows for."""
_JOB_SECONDS = 1
"""So often the leases of all jobs are extended, which reports their progress and tells of cancellations."""


class Extensions:
    """Watches leases and time limits. It makes no call on its own thread, since a call can hang."""

    def __init__(self, consumer: Consumer, runs: Callable[[], list[Run]], give_up: Callable[[Run], None]) -> None:
        self._consumer = consumer
        self._runs = runs
        self._give_up = give_up
        self._stop_seconds = min(STOP_SECONDS, consumer.lease / 3)
        self._retry = consumer.lease / 30
        self.pause_max = min(self._retry, _PAUSE_MAX_SECONDS)
        self._open: set[Message] = set()
        self._is_restarting = False
        self._next_call = self._next_for_jobs = 0.0

    def look(self, ended: Flag) -> float:
        """Returns the seconds until it is to look again."""
        return max(self._look(ended) - now(), _PAUSE_MIN_SECONDS)

    def _look(self, ended: Flag) -> float:
        moment = now()
        again, due, jobs = moment + self.pause_max, [], []
        runs = self._runs()
        self._restart_clocks(runs, moment, ended)
        for run in runs:
            self._enforce_limits(run, moment)
            for message in run.messages:
                lease = message._lease
                if lease.is_held():
                    again = min(again, run.deadline, moment + lease.left())
                    if message.job_id is not None:
                        jobs.append(message)
                    if moment >= max(lease.renewal_time(), self._next_call) and message not in self._open:
                        due.append(message)
        if due:
            self._next_call = moment + self._retry / 2
        if jobs and moment >= self._next_for_jobs:
            self._next_for_jobs = moment + _JOB_SECONDS
            due = list(dict.fromkeys(due + [job for job in jobs if job not in self._open]))
        self._start_all(due, ended)
        return min(again, self._next_for_jobs) if jobs else again

    def _enforce_limits(self, run: Run, moment: float) -> None:
        run.watch(moment)
        is_loop_blocked = run.began == math.inf and moment > run.received + self._consumer.lease
        if is_loop_blocked or moment >= run.deadline + self._stop_seconds:
            self._give_up(run)

    def _restart_clocks(self, runs: list[Run], moment: float, ended: Flag) -> None:
        """The wait for a busy event loop must not count towards the time limit of the queue."""
        if self._is_restarting:
            return
        late = []
        for run in runs:
            if min(moment, run.began) - run.server_clock_start > _LATE_SECONDS:
                run.server_clock_start = moment
                late += [message for message in run.messages if message._lease.is_held()]
        if late:
            self._is_restarting = True
            run_pooled_or_here(partial(self._restart, late, ended))

    def _restart(self, messages: list[Message], ended: Flag) -> None:
        try:
            with suppress(Cancelled):
                for first in range(0, len(messages), ENTRIES_MAX):
                    self._consumer.extend(messages[first : first + ENTRIES_MAX], None, ended, is_untried=True)
        finally:
            self._is_restarting = False

    def _start_all(self, messages: list[Message], ended: Flag) -> None:
        """A progress needs a call of its own."""
        due = []
        for message in messages:
            if message._has_news():
                self._start([message], ended)
            else:
                due.append(message)
        for first in range(0, len(due), ENTRIES_MAX):
            self._start(due[first : first + ENTRIES_MAX], ended)

    def _start(self, messages: list[Message], ended: Flag) -> None:
        self._open.update(messages)
        run_pooled_or_here(partial(self._extend, messages, ended))

    def _extend(self, messages: list[Message], ended: Flag) -> None:
        try:
            timeout = max(min(message._lease.left() for message in messages), self._retry)
            if len(messages) == 1 and messages[0]._has_news():
                self._consumer.report(messages[0], timeout, ended)
            else:
                self._consumer.extend(messages, timeout, ended, self._open.discard)
        except Cancelled:
            pass
        finally:
            self._open.difference_update(messages)
