"""A kind of job: its queue, its handler and their settings."""

from __future__ import annotations

import math
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from typing import Any, TypedDict

from .._messages.definitions import QueueDefinition, ScheduleDefinition
from .._messages.interceptors import Interceptor
from .._messages.messages import Message
from .._support.threads import Flag
from .._values import Duration, given, millis, segment, whole_number
from .._workers.handling import Handlers, HandlerThreads, Run
from .._workers.variables import Variables
from .._workers.worker import Work

_WORKER_OPTIONS = ("time_limit", "lease", "concurrency", "priority", "weight")


class KindOptions(TypedDict, total=False):
    max_deliveries: int
    retry_delay: Duration
    retry_factor: int
    rate: int
    rate_window: Duration
    settings: QueueDefinition
    """Any other settings of the queue."""
    time_limit: Duration
    lease: Duration
    concurrency: int
    priority: int
    weight: int


@dataclass(frozen=True)
class Kind:
    queue: str
    handler: Callable[[Message], Any]
    options: KindOptions
    is_async: bool = False
    schedule: ScheduleDefinition | None = None
    variables: Variables = field(default_factory=dict)
    """The context variables that were set while the worker loaded the application."""

    def __post_init__(self) -> None:
        """Refuses bad options where they are written, rather than when a worker starts."""
        segment(self.queue)
        if unknown := self.options.keys() - KindOptions.__optional_keys__:
            raise TypeError(f"unknown options for {self.queue!r}: {', '.join(sorted(unknown))}")
        if unknown := self.settings().keys() - QueueDefinition.__optional_keys__:
            raise TypeError(f"unknown settings for {self.queue!r}: {', '.join(sorted(unknown))}")
        self.work(HandlerThreads(), 1, ())

    def work(self, handlers: Handlers, slots: int, interceptors: tuple[Interceptor, ...]) -> Work:
        work = Work.of(self.queue, self._handle, handlers, None, slots, **self._given(*_WORKER_OPTIONS))
        return replace(work, interceptors=interceptors, variables=self.variables, survives_exit=True)

    def new_run(self, interceptors: tuple[Interceptor, ...], aborting: Flag) -> Run:
        """Returns a run that no worker of this process watches or settles."""
        run = Run(self._handle, False, math.inf, Flag(), aborting, lambda _: None)
        run.interceptors, run.variables = interceptors, self.variables
        return run

    def _handle(self, messages: list[Message]) -> object:
        return self.handler(messages[0])

    def settings(self) -> dict[str, Any]:
        counts = self._given("max_deliveries", "retry_factor", "rate")
        settings: dict[str, Any] = {name: whole_number(name, value, 1) for name, value in counts.items()}
        settings |= given(rate_window_ms=millis("rate_window", self.options.get("rate_window")))
        if (delay := millis("retry_delay", self.options.get("retry_delay"))) is not None:
            # An existing queue would otherwise keep its immediate retry, and refuse a delay above its maximum.
            settings |= {"retry_delay_ms": delay, "retry_immediate": 0, "retry_delay_max_ms": None}
        return {**settings, **self.options.get("settings", {})}

    def _given(self, *names: str) -> dict[str, Any]:
        return given(**{name: self.options.get(name) for name in names})
