"""The client for asyncio. It makes the calls of the client for threads on other threads.

So no lease depends on the event loop, which a handler may block.
"""

from __future__ import annotations

import asyncio
import math
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine, Iterable, Sequence
from contextlib import AbstractAsyncContextManager, asynccontextmanager, suppress
from functools import partial
from typing import TYPE_CHECKING, Any, Literal, overload

from ._cache.cache import QUICK_SECONDS, Cache, Entry, as_hit
from ._client import TICK_SECONDS, ClientOptions, Selaras, stop_signals
from ._errors import LockLostError, UnavailableError
from ._jobs.aio_jobs import AsyncJob, AsyncJoin, filling, parts_in
from ._jobs.history import JobFilter, RerunSummary, list_pages
from ._jobs.jobs import JobStatus, NamedJob
from ._jobs.joins import JoinOptions, Pages, Part, Which, create, prepare_after, reopen, require_complete
from ._jobs.schedules import ScheduleStatus
from ._locks.lock import HeldLock, Lock, LockOptions
from ._messages.definitions import QueueDefinition, ScheduleDefinition
from ._messages.messages import JobOptions, Message, MessageOptions, Outgoing
from ._messages.sender import Send, reply_to, stored_in, unless_caller_has_gone
from ._tasks.tasks import AsyncTask, P, R, TaskOptions
from ._transport.aio_calls import Calls, in_thread
from ._values import Duration, Fence, seconds, segment
from ._workers.aio_handling import CancelOnLoss, HandlerTasks
from ._workers.pool import Pool, PoolWorkerOptions
from ._workers.worker import Worker, WorkerOptions

if TYPE_CHECKING:
    from typing_extensions import Unpack

_NESTED_TASKS = 5


class AsyncLock(HeldLock):
    """A lock that was granted. It is renewed in the background until it is released or lost."""

    def __init__(self, lock: Lock) -> None:
        super().__init__(lock._lease, lock.fence)
        self._lock = lock

    def release(self) -> Coroutine[Any, Any, None]:
        """Like Lock.release. The lock is released even if the task is cancelled before or meanwhile."""
        return in_thread(self._lock.release, undo=lambda _: None)


class AsyncWorker:
    """Runs each handler as a task, which is cancelled if the lease of its message is lost or its job is cancelled."""

    def __init__(self, worker: Worker) -> None:
        self._worker = worker

    @property
    def running(self) -> bool:
        return self._worker.running

    @property
    def healthy(self) -> bool:
        """Like Worker.healthy."""
        return self._worker.healthy

    @property
    def failure(self) -> BaseException | None:
        return self._worker.failure

    async def stop(self, grace: Duration = 25) -> bool:
        """Like Worker.stop."""
        return await in_thread(lambda: self._worker.stop(grace))


class AsyncPool:
    """Has the methods of Pool."""

    def __init__(self, pool: Pool) -> None:
        self._pool = pool
        self.concurrency = pool.concurrency

    async def __aenter__(self) -> AsyncPool:
        return self

    async def __aexit__(self, *failure: object) -> None:
        await self.close()

    def worker(
        self, queue: str, handler: Callable[[Message], Awaitable[object]], **options: Unpack[PoolWorkerOptions]
    ) -> AsyncWorker:
        """Adds a queue whose handlers run in the current event loop."""
        tasks = _tasks_for(handler)
        return AsyncWorker(self._pool._add(queue, lambda messages: handler(messages[0]), tasks, None, options))

    async def close(self, grace: Duration = 25) -> bool:
        return await in_thread(lambda: self._pool.close(grace))


class AsyncCache:
    """Has the methods of Cache."""

    def __init__(self, cache: Cache, calls: Calls) -> None:
        self._cache = cache
        self._make = calls.make
        # With slots of their own, read-through calls never queue behind calls that wait out an outage.
        self._make_apart = calls.make_if_free

    @property
    def pending_evictions(self) -> int:
        return self._cache.pending_evictions

    async def cached(self, key: str, load: Callable[[], Awaitable[Any]], *, ttl: Duration) -> Any:
        if self._cache._bypasses(key, ttl):
            return as_hit(await load())
        entry = await self._make_apart(lambda: self._cache._look_up(key, ttl), Cache._look_up, math.inf)
        if entry and entry.found:
            return entry.value
        value = as_hit(await load())
        if entry:
            await self._make_apart(partial(self._cache._offer, key, entry, value, ttl), Cache._offer, QUICK_SECONDS)
        return value

    async def invalidate(self, key: str) -> bool:
        segment(key)  # refuses an empty key
        outage = self._cache._outage
        if outage.postpones_evictions:
            outage.postpone(key, "the cache is unavailable")
            return False
        try:
            return bool(await self._make_apart(lambda: outage.invalidate(key), Cache.invalidate, math.inf))
        except asyncio.CancelledError:
            outage.postpone(key, "its task was cancelled")
            raise

    async def get(self, key: str, default: Any = None, *, fence: Fence | None = None) -> Any:
        return await self._make(lambda: self._cache.get(key, default, fence=fence))

    async def entry(self, key: str, *, fence: Fence | None = None) -> Entry:
        return await self._make(lambda: self._cache.entry(key, fence=fence))

    async def set(self, key: str, value: Any, *, ttl: Duration | None = None, fence: Fence | None = None) -> int:
        return await self._make(lambda: self._cache.set(key, value, ttl=ttl, fence=fence))

    async def compare_and_set(
        self, key: str, value: Any, version: int, *, ttl: Duration | None = None, fence: Fence | None = None
    ) -> bool:
        return await self._make(lambda: self._cache.compare_and_set(key, value, version, ttl=ttl, fence=fence))

    async def delete(self, key: str, *, fence: Fence | None = None) -> bool:
        try:
            return await self._make(lambda: self._cache.delete(key, fence=fence))
        except (UnavailableError, asyncio.CancelledError):  # perhaps before the call got its turn
            if fence is None:
                self._cache._outage.note_delete(key, has_failed=True)
            raise


class AsyncSelaras:
    """Has the methods of Selaras, for asyncio. It belongs to no particular event loop."""

    def __init__(self, nodes: str | Sequence[str] | None = None, **options: Unpack[ClientOptions]) -> None:
        self._use(Selaras(nodes, **options))

    def _use(self, client: Selaras) -> None:
        self._client = client
        self._sender = client._sender
        self._jobs = client._jobs
        self._calls = calls = Calls(self._client._transport)
        self._make = calls.make
        self.cache = AsyncCache(self._client.cache, calls)

    async def __aenter__(self) -> AsyncSelaras:
        return self

    async def __aexit__(self, *failure: object) -> None:
        await self.close()

    async def acquire(self, resource: str, **options: Unpack[LockOptions]) -> AsyncLock:
        return AsyncLock(await in_thread(lambda: self._client.acquire(resource, **options), undo=Lock.release))

    @asynccontextmanager
    async def lock(self, resource: str, **options: Unpack[LockOptions]) -> AsyncIterator[AsyncLock]:
        """Holds a lock for an async with block. A loss cancels the block, which then raises LockLostError."""
        lock = await self.acquire(resource, **options)
        try:
            with CancelOnLoss([lock]):
                yield lock
        except BaseException:
            with suppress(LockLostError):
                await lock.release()
            raise
        await lock.release()

    async def send(
        self, queue: str, body: Any, *, fence: Fence | None = None, **options: Unpack[MessageOptions]
    ) -> str:
        path = self._sender.path_of("queue", queue)
        return await self._send(self._sender.prepare(path, Outgoing(body, **options), fence))

    async def send_all(self, queue: str, messages: Iterable[Any], *, fence: Fence | None = None) -> list[str]:
        return await self._make(lambda: self._client.send_all(queue, messages, fence=fence), queue)

    async def publish(
        self, topic: str, body: Any, *, fence: Fence | None = None, **options: Unpack[MessageOptions]
    ) -> str:
        path = self._sender.path_of("topic", topic)
        return await self._send(self._sender.prepare(path, Outgoing(body, **options), fence))

    async def publish_all(self, topic: str, messages: Iterable[Any], *, fence: Fence | None = None) -> list[str]:
        return await self._make(lambda: self._client.publish_all(topic, messages, fence=fence), topic)

    async def reply(
        self, request: Message, body: Any, *, fence: Fence | None = None, **options: Unpack[MessageOptions]
    ) -> str | None:
        with unless_caller_has_gone():
            return await self._send(self._sender.prepare(*reply_to(request, Outgoing(body, **options)), fence))
        return None

    async def submit(
        self, queue: str, body: Any, *, fence: Fence | None = None, **options: Unpack[JobOptions]
    ) -> AsyncJob:
        send = self._jobs.send_of(queue, Outgoing(body, **options), fence)
        return AsyncJob(self._jobs.stored(queue, await self._store(send)), self._calls)

    async def submit_all(self, queue: str, messages: Iterable[Any], *, fence: Fence | None = None) -> list[AsyncJob]:
        jobs = await self._make(lambda: self._client.submit_all(queue, messages, fence=fence), queue)
        return [AsyncJob(job, self._calls) for job in jobs]

    def job(self, queue: str, job_id: str) -> AsyncJob:
        return AsyncJob(self._client.job(queue, job_id), self._calls)

    async def jobs(self, queue: str | None = None, **where: Unpack[JobFilter]) -> AsyncIterator[JobStatus]:
        pages = list_pages(self._client._transport, queue, where)
        while (page := await self._make(lambda: next(pages, None))) is not None:
            for job in page:
                yield job

    async def rerun_all(self, queue: str, **where: Unpack[JobFilter]) -> RerunSummary:
        return await self._make(lambda: self._client.rerun_all(queue, **where), queue)

    def join(self, **options: Unpack[JoinOptions]) -> AbstractAsyncContextManager[AsyncJoin]:
        return filling(self._jobs, self._calls, lambda: create(self._jobs, **options), is_own=True)

    def join_of(self, message: Message, *, join_id: str | None = None) -> AbstractAsyncContextManager[AsyncJoin]:
        return filling(self._jobs, self._calls, lambda: reopen(self._jobs, message, join_id), is_own=False)

    async def after(self, jobs: Iterable[NamedJob], **options: Unpack[JoinOptions]) -> AsyncJob:
        parts = prepare_after(jobs, options)
        async with self.join(**options) as join:
            join._join._spares_parts = True
            await join.add(*parts)
        return join.last_step

    def parts(self, join: Message | NamedJob, *, state: Which = "all") -> AsyncIterator[Part]:
        return parts_in(self._calls, Pages(self._jobs, join, state))

    async def results(self, join: Message | NamedJob) -> AsyncIterator[Any]:
        await self._make(lambda: require_complete(self._jobs, join))
        async for part in self.parts(join):
            yield part.result()

    async def _send(self, send: Send) -> str:
        return str((await self._store(send))["message_id"])

    async def _store(self, send: Send) -> dict[str, Any]:
        with self._client._transport.pending.track():
            return await self._share_or_send(send)

    async def _share_or_send(self, send: Send) -> dict[str, Any]:
        if send.may_share and self._client._transport.has_token_function:  # the function may block
            await self._make(lambda: self._sender.ask_token(send), send.path)
        if send.may_share:
            share = self._sender.share(send)
            try:
                outcome = await asyncio.wrap_future(share.outcome)
            except asyncio.CancelledError:
                share.give_up()
                raise
            if stored := stored_in(outcome):
                return stored
        return await self._make(lambda: self._sender.send_alone(send), send.path)

    async def subscribe(
        self,
        topic: str,
        queue: str,
        *,
        filter: str | None = None,
        when_full: Literal["wait", "drop_oldest"] | None = None,
    ) -> None:
        await self._make(lambda: self._client.subscribe(topic, queue, filter=filter, when_full=when_full))

    def when_available(self, setup: Callable[[], Awaitable[object]]) -> asyncio.Task[None]:
        return self._client._setups.start_task(setup)

    async def declare_queue(self, queue: str, /, **definition: Unpack[QueueDefinition]) -> None:
        await self._make(lambda: self._client.declare_queue(queue, **definition))

    async def update_queue(self, queue: str, /, **changes: Unpack[QueueDefinition]) -> None:
        await self._make(lambda: self._client.update_queue(queue, **changes))

    async def declare_schedule(self, schedule: str, /, **definition: Unpack[ScheduleDefinition]) -> None:
        await self._make(lambda: self._client.declare_schedule(schedule, **definition))

    async def schedule_status(self, schedule: str) -> ScheduleStatus:
        return await self._make(lambda: self._client.schedule_status(schedule))

    async def call(
        self, method: str, path: str, body: dict[str, Any] | None = None, *, wait: Duration = 0
    ) -> dict[str, Any]:
        call = partial(self._client.call, method, path, body, wait=wait)
        return await (in_thread(call) if wait else self._make(call))  # a long poll must not hold up other calls

    def worker(
        self, queue: str, handler: Callable[[Message], Awaitable[object]], **options: Unpack[WorkerOptions]
    ) -> AsyncWorker:
        """Starts a worker whose handlers run in the current event loop."""
        return AsyncPool(self._client._pool_of_one(options)).worker(queue, handler, **options)

    def batch_worker(
        self,
        queue: str,
        handler: Callable[[list[Message]], Awaitable[object]],
        *,
        size: int = 10,
        **options: Unpack[WorkerOptions],
    ) -> AsyncWorker:
        """Like worker, with a list of up to `size` messages. The loss of any of their leases cancels the task."""
        tasks = _tasks_for(handler)
        return AsyncWorker(self._client._pool_of_one(options)._add(queue, handler, tasks, size, options))

    @overload
    def task(self, function: Callable[P, R], /) -> AsyncTask[P, R]: ...

    @overload
    def task(self, /, **options: Unpack[TaskOptions]) -> Callable[[Callable[P, R]], AsyncTask[P, R]]: ...

    def task(self, function: Callable[P, R] | None = None, /, **options: Unpack[TaskOptions]) -> object:
        """Like Selaras.task, but its submit is awaited."""
        define = partial(AsyncTask, self, **options)
        return define if function is None else define(function)

    def pool(self, *, concurrency: int) -> AsyncPool:
        return AsyncPool(self._client.pool(concurrency=concurrency))

    async def run(self, grace: Duration = 25) -> None:
        """Waits until SIGTERM or SIGINT, or until no worker runs. Then it closes the client, also if cancelled."""
        seconds("grace", grace)
        try:
            with stop_signals() as received:
                while not received and self._client._is_working():
                    await asyncio.sleep(TICK_SECONDS)
        finally:
            await _close(lambda: self._client._end_run(grace))

    async def close(self, grace: Duration = 25) -> None:
        await _close(lambda: self._client.close(grace))


async def _close(work: Callable[[], None]) -> None:
    """First lets tasks that were just created begin their sends, even inside gather or wait_for."""
    try:
        for _ in range(_NESTED_TASKS):
            await asyncio.sleep(0)
    finally:
        await in_thread(work)


def _tasks_for(handler: object) -> HandlerTasks:
    if not callable(handler):
        raise TypeError(f"the handler must be a function, not {handler!r}")
    return HandlerTasks(asyncio.get_running_loop())
