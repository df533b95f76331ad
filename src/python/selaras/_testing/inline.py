"""Runs tasks in the test that submits them."""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import Context

from .._jobs.jobs import Job
from .._messages.messages import JobOptions
from .._support.threads import Flag, side_by_side
from .._tasks.kinds import Kind
from .._tasks.submitters import Client
from .._tasks.tasks import BaseTask
from .._transport.aio_calls import in_thread
from .._workers.aio_handling import call_async
from .._workers.variables import decimal_context
from .fakes import FakeMessage, FakeSelaras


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

    def submit(self, client: Client, kind: Kind, body: object, options: JobOptions) -> InlineJob:
        job = InlineJob(client, kind, body, options)
        self.messages.append(job.message)
        return job


class InlineJob:
    """Runs in a fresh context, as it would in a worker."""

    def __init__(self, client: Client, kind: Kind, body: object, options: JobOptions) -> None:
        interceptors = client._sender.interceptors
        self._fake = FakeSelaras(interceptors=interceptors)
        self._job = self._fake.submit(kind.queue, body, **options)
        sent = vars(self._fake.sent[0])
        fields = ("body", "queue", "key", "name", "priority", "properties", "job_id")
        self.message = FakeMessage(**{name: sent[name] for name in fields})
        self._is_async = kind.is_async
        self._run = kind.new_run(interceptors, Flag())
        self._run.variables = decimal_context()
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
