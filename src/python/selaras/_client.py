"""The client for threads."""

from __future__ import annotations

import os
import signal
import ssl
import threading
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import Future
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal, TypedDict, overload

from ._cache.cache import Cache
from ._delivery.receiver import Receiver
from ._delivery.slots import Slots
from ._jobs.history import JobFilter, RerunSummary, list_pages, rerun_all
from ._jobs.jobs import Job, Jobs, JobStatus, NamedJob, path_of
from ._jobs.joins import Join, JoinOptions, Pages, Part, Which, create, filling, prepare_after, reopen, require_complete
from ._jobs.schedules import ScheduleStatus, schedule_status_of
from ._locks.lock import Lock, LockBlock, LockOptions, acquire, process_name
from ._messages.definitions import QueueDefinition, ScheduleDefinition
from ._messages.interceptors import Interceptor, checked
from ._messages.messages import JobOptions, Message, MessageOptions, Outgoing, encode_properties
from ._messages.sender import Sender, reply_to, unless_caller_has_gone
from ._network.address import tls_context
from ._support.threads import now
from ._tasks.tasks import P, R, Task, TaskOptions
from ._transport.node import Node
from ._transport.setups import Setups
from ._transport.transport import Call, Transport
from ._values import Duration, Fence, given, seconds, segment
from ._workers.consumer import Consumer
from ._workers.handling import check_handler
from ._workers.pool import Pool
from ._workers.worker import Work, Worker, WorkerOptions, stop_all

if TYPE_CHECKING:
    from typing_extensions import Unpack

_LOCAL_NODES = "localhost:8001,localhost:8002,localhost:8003"
TICK_SECONDS = 0.05
_DRAIN_TIMEOUTS = 3
"""A send can take one timeout in line, one in a shared call, and part of one alone."""


class ClientOptions(TypedDict, total=False):
    token: str | Callable[[], str] | None
    authority: str | os.PathLike[str] | ssl.SSLContext | None
    timeout: Duration
    name: str | None
    interceptors: Sequence[Interceptor]


class Selaras:
    """A client of one cluster. Share it among all threads; it also works after a fork."""

    def __init__(
        self,
        nodes: str | Sequence[str] | None = None,
        *,
        token: str | Callable[[], str] | None = None,
        authority: str | os.PathLike[str] | ssl.SSLContext | None = None,
        timeout: Duration = 10,
        name: str | None = None,
        interceptors: Sequence[Interceptor] = (),
    ) -> None:
        """Makes no call. The defaults come from SELARAS_NODES, SELARAS_TOKEN(_FILE) and SELARAS_AUTHORITY."""
        if nodes is None:
            nodes = os.environ.get("SELARAS_NODES") or _LOCAL_NODES
        addresses = [node.strip() for node in (nodes.split(",") if isinstance(nodes, str) else nodes) if node.strip()]
        tls = _tls(authority)
        members = [Node(address, tls, len(addresses) == 1) for address in addresses]
        transport = Transport(members, _token(token), callable(token), seconds("timeout", timeout, 0.001))
        self._use(transport, name, interceptors)

    def _use(self, transport: Transport, name: str | None, interceptors: Sequence[Interceptor]) -> None:
        self._transport = transport
        self._sender = Sender(transport, checked(interceptors))
        self._jobs = Jobs(transport, self._sender)
        self._name = name
        self._workers: set[Worker] = set()
        self._receivers: dict[int, Receiver] = {}
        self._setups = Setups()
        self.cache = Cache(self._transport)

    def __enter__(self) -> Selaras:
        return self

    def __exit__(self, *failure: object) -> None:
        self.close()

    def acquire(self, resource: str, **options: Unpack[LockOptions]) -> Lock:
        """Returns a lock that you must release. Raises LockTimeoutError if others hold it throughout `wait`."""
        return acquire(self._transport, self._name, resource, **options)

    def lock(self, resource: str, **options: Unpack[LockOptions]) -> LockBlock:
        """Holds a lock for a with block. The end of the block raises LockLostError if the lock was lost."""
        return LockBlock(lambda: self.acquire(resource, **options))

    def send(self, queue: str, body: Any, *, fence: Fence | None = None, **options: Unpack[MessageOptions]) -> str:
        """Stores a message, and returns its id. It waits for room if the queue is full."""
        path = self._sender.path_of("queue", queue)
        return self._sender.send_one(self._sender.prepare(path, Outgoing(body, **options), fence))

    def send_all(self, queue: str, messages: Iterable[Any], *, fence: Fence | None = None) -> list[str]:
        """Stores any number of messages, each a body or an Outgoing, and returns their ids."""
        return self._sender.send_many(self._sender.path_of("queue", queue), messages, fence)

    def publish(self, topic: str, body: Any, *, fence: Fence | None = None, **options: Unpack[MessageOptions]) -> str:
        """Sends a message to all queues that are subscribed to the topic."""
        path = self._sender.path_of("topic", topic)
        return self._sender.send_one(self._sender.prepare(path, Outgoing(body, **options), fence))

    def publish_all(self, topic: str, messages: Iterable[Any], *, fence: Fence | None = None) -> list[str]:
        """Is to publish what send_all is to send."""
        return self._sender.send_many(self._sender.path_of("topic", topic), messages, fence)

    def reply(
        self, request: Message, body: Any, *, fence: Fence | None = None, **options: Unpack[MessageOptions]
    ) -> str | None:
        """Answers a request at its replyTo or JMSReplyTo. Returns the reply's id, or None if the caller has gone."""
        with unless_caller_has_gone():
            return self._sender.send_one(self._sender.prepare(*reply_to(request, Outgoing(body, **options)), fence))
        return None

    def submit(self, queue: str, body: Any, *, fence: Fence | None = None, **options: Unpack[JobOptions]) -> Job:
        """Stores a message as a job. If a job has the `job_id` already, it stores nothing and returns that one."""
        return self._jobs.submit(queue, Outgoing(body, **options), fence)

    def submit_all(self, queue: str, messages: Iterable[Any], *, fence: Fence | None = None) -> list[Job]:
        """Is to submit what send_all is to send. An Outgoing may have a `job_id`."""
        return self._jobs.submit_all(queue, messages, fence)

    def job(self, queue: str, job_id: str) -> Job:
        """Returns the handle of a job or a join. Makes no call."""
        job = Job(self._jobs, queue, job_id)
        path_of("job", job)  # refuses an empty name
        return job

    def jobs(self, queue: str | None = None, **where: Unpack[JobFilter]) -> Iterator[JobStatus]:
        """Lists jobs without their results, newest first. By default, these are the finished jobs of all queues."""
        return (job for page in list_pages(self._transport, queue, where) for job in page)

    def rerun_all(self, queue: str, **where: Unpack[JobFilter]) -> RerunSummary:
        """Reruns the failed jobs of a queue that match the filter and have not been rerun yet."""
        return rerun_all(self._transport, queue, where)

    @contextmanager
    def join(self, **options: Unpack[JoinOptions]) -> Iterator[Join]:
        """Creates a join that takes parts in a with block, and seals it at the end.

        An exception cancels the join, unless it has a `join_id`: then it stays open for a retry.
        """
        with self._jobs.open_joins.track(), filling(create(self._jobs, **options), is_own=True) as join:
            yield join

    @contextmanager
    def join_of(self, message: Message, *, join_id: str | None = None) -> Iterator[Join]:
        """Lets the handler of a part add parts to its join, in a with block. A second delivery adds none twice."""
        with self._jobs.open_joins.track(), filling(reopen(self._jobs, message, join_id), is_own=False) as join:
            yield join

    def after(self, jobs: Iterable[NamedJob], **options: Unpack[JoinOptions]) -> Job:
        """Returns a job of the queue `then`, the last step of a join of these. By default it needs their success."""
        parts = prepare_after(jobs, options)
        with self.join(**options) as join:
            join._spares_parts = True
            join.add(*parts)
        return join.last_step

    def parts(self, join: Message | NamedJob, *, state: Which = "all") -> Iterator[Part]:
        """Reads the parts of a join page by page, given its handle or the message of its last step."""
        return iter(Pages(self._jobs, join, state))

    def results(self, join: Message | NamedJob) -> Iterator[Any]:
        """Yields the result of every part. Raises JobFailedError if the join is incomplete or a part has no result."""
        require_complete(self._jobs, join)
        for part in self.parts(join):
            yield part.result()

    def subscribe(
        self,
        topic: str,
        queue: str,
        *,
        filter: str | None = None,
        when_full: Literal["wait", "drop_oldest"] | None = None,
    ) -> None:
        """Lets the queue get a copy of each message that is published from now on."""
        path = f"/topic/{segment(topic)}/subscriptions/{segment(queue)}"
        self.call("PUT", path, given(filter=filter, when_full=when_full))

    def when_available(self, setup: Callable[[], object]) -> Future[None]:
        """Runs startup code in the background, and repeats it while it fails because of an outage or overload.

        Use it for declarations and the workers that depend on them. Any other failure is logged, and raised by run().
        """
        check_handler(setup)
        return self._setups.start(setup)

    def declare_queue(self, queue: str, /, **definition: Unpack[QueueDefinition]) -> None:
        """Creates the queue or replaces its whole definition."""
        self.call("PUT", f"/queue/{segment(queue)}", dict(definition))

    def update_queue(self, queue: str, /, **changes: Unpack[QueueDefinition]) -> None:
        """Changes only the given settings, and creates the queue if necessary."""
        self.call("PATCH", f"/queue/{segment(queue)}", dict(changes))

    def declare_schedule(self, schedule: str, /, **definition: Unpack[ScheduleDefinition]) -> None:
        """Creates or replaces a schedule. The same definition again changes nothing."""
        properties = given(properties=encode_properties(definition.get("properties")))
        self.call("PUT", f"/schedule/{segment(schedule)}", {**definition, **properties})

    def schedule_status(self, schedule: str) -> ScheduleStatus:
        """Raises a ProblemError with status 404 if there is no such schedule."""
        return schedule_status_of(self.call("GET", f"/schedule/{segment(schedule)}"))

    def call(self, method: str, path: str, body: dict[str, Any] | None = None, *, wait: Duration = 0) -> dict[str, Any]:
        """Makes any call of the HTTP API, with fail-over and a request id. Give its wait_ms as `wait` too."""
        if not path.startswith("/"):
            raise ValueError(f"the path must begin with a slash: {path!r}")
        return self._transport.send(Call(method.upper(), path, body, seconds("wait", wait)))

    def worker(self, queue: str, handler: Callable[[Message], object], **options: Unpack[WorkerOptions]) -> Worker:
        """Starts a worker in the background. A return acknowledges the message, and gives a job its result."""
        return self._pool_of_one(options).worker(queue, handler, **options)

    def batch_worker(
        self,
        queue: str,
        handler: Callable[[list[Message]], object],
        *,
        size: int = 10,
        **options: Unpack[WorkerOptions],
    ) -> Worker:
        """Starts a worker whose handler gets a list of up to `size` messages. It does not wait for a list to fill."""
        check_handler(handler)
        return self._pool_of_one(options)._add(queue, handler, None, size, options)

    @overload
    def task(self, function: Callable[P, R], /) -> Task[P, R]: ...

    @overload
    def task(self, /, **options: Unpack[TaskOptions]) -> Callable[[Callable[P, R]], Task[P, R]]: ...

    def task(self, function: Callable[P, R] | None = None, /, **options: Unpack[TaskOptions]) -> object:
        """Turns a function into a kind of job with its own queue, which `python -m selaras worker` serves."""
        define = partial(Task, self, **options)
        return define if function is None else define(function)

    def pool(self, *, concurrency: int) -> Pool:
        """Returns a pool, whose workers together run at most `concurrency` handlers at once."""
        return Pool(self._receiver, self._start_worker, concurrency, is_shared=True)

    def _pool_of_one(self, options: WorkerOptions) -> Pool:
        if "priority" in options or "weight" in options:
            raise TypeError("priority and weight are for the workers of a pool")
        return Pool(self._receiver, self._start_worker, options.get("concurrency", 1), is_shared=False)

    def _receiver(self) -> Receiver:
        """A forked process has none of its parent's threads."""
        return self._receivers.get(os.getpid()) or self._receivers.setdefault(os.getpid(), Receiver(self._transport))

    def _start_worker(self, slots: Slots[Worker], work: Work) -> Worker:
        consumer = Consumer(self._transport, work.queue, process_name(self._name), work.lease, work.selector)
        if work.size is None:  # the messages of a batch have different contexts
            work = replace(work, interceptors=work.interceptors + self._sender.interceptors)
        worker = Worker(consumer, work, slots)
        self._workers -= {old for old in list(self._workers) if not old.running and not old.failure}
        self._workers.add(worker)
        return worker

    def run(self, grace: Duration = 25) -> None:
        """Blocks until SIGTERM or SIGINT, or until no worker runs. Then it closes the client."""
        seconds("grace", grace)
        with stop_signals() as received:
            while not received and self._is_working():
                time.sleep(TICK_SECONDS)
        self._end_run(grace)

    def close(self, grace: Duration = 25) -> None:
        """Stops the workers, ends the waits for jobs and lets pending sends finish. Locks stay held until released."""
        end = now() + seconds("grace", grace)
        workers = self._begin_stop()
        self._setups.close(end)
        workers |= self._begin_stop()  # those that a setup has just started
        stop_all(workers, max(0, end - now()))
        self._jobs.end_waits()
        self._jobs.open_joins.drain(end)
        self._transport.pending.drain(max(end, now() + _DRAIN_TIMEOUTS * self._transport.timeout))
        self.cache._outage.close()
        self._transport.close()

    def _begin_stop(self) -> set[Worker]:
        workers = {worker for worker in list(self._workers) if worker.running}
        for worker in workers:
            worker._begin_stop()
        return workers

    def _is_working(self) -> bool:
        is_starting = self._setups.are_open()  # read first, since a setup adds its workers before it ends
        workers = list(self._workers)
        has_failed = self._setups.failure or any(worker.failure for worker in workers)
        return (is_starting or any(worker.running for worker in workers)) and not has_failed

    def _end_run(self, grace: Duration) -> None:
        self.close(grace)
        workers, self._workers = self._workers, set()
        failure, self._setups.failure = self._setups.failure, None
        if failure:
            raise failure
        for worker in workers:
            if worker.failure:
                raise worker.failure


@contextmanager
def stop_signals() -> Iterator[list[int]]:
    """Collects SIGTERM and SIGINT. Afterwards they act as before, so a second signal ends a slow stop."""
    received: list[int] = []
    numbers = (signal.SIGTERM, signal.SIGINT) if threading.current_thread() is threading.main_thread() else ()
    owner = os.getpid()

    def restore() -> None:
        for number, handler in before.items():
            signal.signal(number, signal.SIG_DFL if handler is None else handler)

    def note(number: int, frame: object) -> None:
        received.append(number)
        if os.getpid() != owner:  # a process that a handler has forked must still end with this signal
            restore()
            signal.raise_signal(number)

    before = {number: signal.signal(number, note) for number in numbers}
    try:
        yield received
    finally:
        restore()


def _token(token: str | Callable[[], str] | None) -> Callable[[], str | None]:
    if callable(token):
        return token
    fixed = token or os.environ.get("SELARAS_TOKEN")
    if fixed or not (file := os.environ.get("SELARAS_TOKEN_FILE")):
        return lambda: fixed
    return Path(file).read_text  # for each call, since such a file is replaced before its token expires


def _tls(authority: str | os.PathLike[str] | ssl.SSLContext | None) -> ssl.SSLContext | None:
    authority = authority or os.environ.get("SELARAS_AUTHORITY") or None
    if not isinstance(authority, str | os.PathLike):  # gevent replaces the class of contexts
        return authority
    Path(authority).stat()  # the error of ssl would not name a missing file
    return tls_context(authority)
