"""The handles of jobs and joins for asyncio."""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from functools import partial
from typing import TYPE_CHECKING, Any

from .._messages.messages import JobOptions, Outgoing
from .._transport.aio_calls import Calls, in_thread
from .._values import Duration, to_json
from .jobs import WAIT_SECONDS, Job, Jobs, JobState, JobStatus, NamedJob, Wait, result_of
from .joins import Join, Pages, Part, existing_part

if TYPE_CHECKING:
    from typing_extensions import Unpack


class AsyncJob(NamedJob):
    """Has the methods of Job. Cancelling a task that waits does not cancel the job."""

    def __init__(self, job: Job, calls: Calls) -> None:
        super().__init__(job.queue, job.id, job._duplicate, job._store)
        self._job = job
        self._calls = calls

    @property
    def duplicate(self) -> bool:
        """For a part of a join, this is known once the block has ended or status() has returned."""
        return bool(self._job._duplicate)

    async def status(self) -> JobStatus:
        return await self._calls.make(self._job.status)

    async def wait(self, timeout: Duration = WAIT_SECONDS) -> JobStatus:
        with Wait(self._job, timeout) as wait:
            while True:
                lane, patience = wait.lane()
                turn = partial(wait.take_turn, shares_threads=True)
                if status := await self._calls.make_if_free(turn, (Wait, lane), patience):
                    return status

    async def result(self, timeout: Duration = WAIT_SECONDS) -> Any:
        return result_of(await self.wait(timeout))

    async def cancel(self) -> JobState:
        return await self._calls.make(self._job.cancel)

    async def rerun(self) -> AsyncJob:
        return AsyncJob(await self._calls.make(self._job.rerun), self._calls)

    async def latest(self) -> AsyncJob:
        return AsyncJob(await self._calls.make(self._job.latest), self._calls)


class AsyncJoin(AsyncJob):
    """Has the methods of Join."""

    def __init__(self, join: Join, calls: Calls) -> None:
        super().__init__(join, calls)
        self._join = join

    @property
    def last_step(self) -> AsyncJob:
        return AsyncJob(self._join.last_step, self._calls)

    async def submit(self, queue: str, body: Any, **options: Unpack[JobOptions]) -> AsyncJob:
        job, part = self._join._new_part(queue, Outgoing(body, **options))
        await self._put(part, job)
        return AsyncJob(job, self._calls)

    async def add(self, *jobs: NamedJob) -> None:
        for job in jobs:
            part = existing_part(job)
            if job._store:
                await self._calls.make(job._await_storing)
            await self._put(part)

    async def _put(self, part: dict[str, Any], job: Job | None = None) -> None:
        parts, text = self._join._parts, to_json(part)
        if not parts.offer(text, job):
            async with self._calls.slots(parts):
                await in_thread(lambda: parts.put(text, job))


@asynccontextmanager
async def filling(jobs: Jobs, calls: Calls, open_join: Callable[[], Join], is_own: bool) -> AsyncIterator[AsyncJoin]:
    """Like the function for threads. Cancelling the task counts as an exception in the block."""
    with jobs.open_joins.track():
        join = await in_thread(open_join, undo=Join._abandon if is_own else None)
        try:
            yield AsyncJoin(join, calls)
            await in_thread(join._parts.close)
        except BaseException:
            join._parts.drop()
            if is_own:
                await in_thread(join._abandon)
            raise
        if is_own:
            await calls.make(join._seal)


async def parts_in(calls: Calls, pages: Pages) -> AsyncIterator[Part]:
    while pages.has_more:
        for part in await calls.make(pages.read):
            yield part
