"""Serves an application's kinds of job from one pool."""

from __future__ import annotations

import asyncio
from argparse import Namespace
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress

from .._client import Selaras
from .._errors import ProblemError, SelarasError, may_pass
from .._support.threads import log, spawn
from .._tasks.kinds import Kind
from .._workers.aio_handling import HandlerTasks
from .._workers.handling import Handlers, HandlerThreads
from .._workers.pool import Pool
from .application import Loader
from .options import check_options, select
from .processes import HandlerProcesses, Recipe


def serve(loader: Loader, options: Namespace) -> None:
    """Returns after SIGTERM or SIGINT. It waits for a cluster that is down when it starts."""
    check_options(options)
    application = loader.load()
    client, kinds = application.client, select(application.kinds, options)
    pool = client.pool(concurrency=options.concurrency)

    def start() -> None:
        for kind in () if options.no_declare else kinds:
            _declare(client, kind)
        for kind in kinds:
            pool._add_work(kind.work(handlers_of(kind), pool.concurrency, application.interceptors))
        log.info("running up to %d jobs at once from %s", pool.concurrency, ", ".join(it.queue for it in kinds))

    recipe = Recipe(loader, options.max_jobs_per_process, options.max_memory_per_process)
    with _in_children(client, pool, recipe) if options.processes else _in_this_process() as handlers_of:
        client.when_available(start)
        client.run(options.grace)


def _declare(client: Selaras, kind: Kind) -> None:
    """Leaves alone whatever else an operator has set."""
    try:
        if settings := kind.settings():
            client.update_queue(kind.queue, **settings)
        if kind.schedule:
            client.declare_schedule(kind.queue, **kind.schedule)
    except ProblemError as refusal:
        if may_pass(refusal):
            raise
        hint = "; use --no-declare if it is set up elsewhere" if refusal.status == 403 else ""
        raise SelarasError(f"cannot declare {kind.queue!r}: {refusal}{hint}") from None


@contextmanager
def _in_children(client: Selaras, pool: Pool, recipe: Recipe) -> Iterator[Callable[[Kind], Handlers]]:
    def fail(failure: Exception) -> None:
        client._setups.failure = failure

    with closing(HandlerProcesses(pool._members().slots, recipe, fail)) as processes:
        yield lambda kind: processes


@contextmanager
def _in_this_process() -> Iterator[Callable[[Kind], Handlers]]:
    """The event loop has its own thread, so that a task that blocks it cannot prevent a shutdown."""
    loop = asyncio.new_event_loop()
    spawn("event-loop", lambda: _run_until_stopped(loop))
    # A thread that ended would leave its database connection open until the next full garbage collection.
    tasks, threads = HandlerTasks(loop), HandlerThreads(keeps_idle=True)
    try:
        yield lambda kind: tasks if kind.is_async else threads
    finally:
        loop.call_soon_threadsafe(loop.stop)


def _run_until_stopped(loop: asyncio.AbstractEventLoop) -> None:
    while True:
        with suppress(SystemExit, KeyboardInterrupt):  # asyncio lets these escape from a job's subtasks
            return loop.run_forever()
