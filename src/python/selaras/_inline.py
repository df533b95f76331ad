"""Runs tasks in the test that submits them."""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import Context
from typing import Any

from ._aio_calls import in_thread
from ._aio_handling import call_async
from ._fakes import FakeMessage, FakeSelaras
from ._jobs import Job
from ._messages import JobOptions
from ._tasks import BaseTask
from ._threads import Flag, side_by_side


@contextmanager
def inline_tasks() -> Iterator[list[FakeMessage]]:
    """Within the block, submitting a task runs it once, immediately, and raises whatever it raises.

    Arguments and results pass through JSON, and interceptors apply. The block gets a list of the jobs' messages.
    """
    before, inline = BaseTask._inline, Inline()
    BaseTask._inline = inline
    try:
        yield inline.messages
    finally:
        BaseTask._inline = before


class Inline:
    def __init__(self) -> None:
        self.messages: list[FakeMessage] = []

    def submit(self, task: BaseTask[..., Any], body: object, options: JobOptions) -> InlineJob:
        job = InlineJob(task, body, options)
        self.messages.append(job.message)
        return job


class InlineJob:
    """Runs in a fresh context, as it would in a worker."""

    def __init__(self, task: BaseTask[..., Any], body: object, options: JobOptions) -> None:
        interceptors = task._client._sender.interceptors
        self._fake = FakeSelaras(interceptors=interceptors)
        self._job = self._fake.submit(task.queue, body, **options)
        sent = vars(self._fake.sent[0])
        fields = ("body", "queue", "key", "name", "priority", "properties", "job_id")
        self.message = FakeMessage(**{name: sent[name] for name in fields})
        self._is_async = task._kind.is_async
        self._run = task._kind.new_run(interceptors, Flag())
        self._run.messages = [self.message]
        self._context = Context()
        self._context.run(self._run.begin)

    def run(self) -> Job:
        if self._is_async:  # on another thread, since this one may have an event loop already
            return next(side_by_side([lambda: asyncio.run(self.run_async())]))
        self._context.run(self._run.call)
        return self._finish()

    async def run_async(self) -> Job:
        if not self._is_async:
            return await in_thread(self.run)
        await self._context.run(lambda: asyncio.create_task(call_async(self._run)))
        return self._finish()

    def _finish(self) -> Job:
        if self.message.failure:
            raise self.message.failure
        self._fake._node.outcome = {
            "queue": self._job.queue,
            "job_id": self._job.id,
            "state": "succeeded",
            "deliveries": 1,
            "result": json.loads(self.message._result or "null"),
            "progress": json.loads(self.message._progress or "null"),
            **dict.fromkeys(("created_at", "started_at", "ended_at"), round(time.time() * 1000)),
        }
        return self._job
