"""Serves an application's kinds of job from one pool."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager

from .._client import Selaras
from .._errors import ProblemError, SelarasError, may_pass
from .._messages.definitions import ScheduleDefinition
from .._support.threads import log
from .._tasks.kinds import Kind
from .._workers.aio_handling import HandlerTasks
from .._workers.handling import Handlers, HandlerThreads
from .._workers.pool import Pool
from .application import Loader
from .event_loop import start_event_loop
from .options import check_options, select
from .processes import HandlerProcesses, Recipe
from .script import Script


def serve(loader: Loader, options: Namespace, script: Script | None = None) -> None:
    """Returns after SIGTERM or SIGINT. It waits for a cluster that is down when it starts.

    `script` has led to this call, and prepares each child process in the same way.
    """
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

    recipe = Recipe(loader, script, options.max_jobs_per_process, options.max_memory_per_process)
    with _in_children(client, pool, recipe) if options.processes else _in_this_process() as handlers_of:
        client.when_available(start)
        client.run(options.grace)


def _declare(client: Selaras, kind: Kind) -> None:
    """Leaves alone whatever else an operator has set."""
    try:
        if settings := kind.settings():
            client.update_queue(kind.queue, **settings)
        if kind.schedule:
            _declare_schedule(client, kind.queue, kind.schedule)
    except ProblemError as refusal:
        if may_pass(refusal):
            raise
        hint = "; use --no-declare if it is set up elsewhere" if refusal.status == 403 else ""
        raise SelarasError(f"cannot declare {kind.queue!r}: {refusal}{hint}") from None


def _declare_schedule(client: Selaras, name: str, schedule: ScheduleDefinition) -> None:
    try:
        client.declare_schedule(name, **schedule)
    except SelarasError as refusal:
        problem = refusal.problem or {}
        is_too_new = problem.get("title") == "upgrade pending" or problem.get("member") == "unique_name"
        if not (is_too_new and "unique_name" in schedule):
            raise
        log.warning("scheduled runs of %r are not unique until all nodes run 0.11 and this worker restarts", name)
        plain = schedule.copy()
        del plain["unique_name"]
        client.declare_schedule(name, **plain)


@contextmanager
def _in_children(client: Selaras, pool: Pool, recipe: Recipe) -> Iterator[Callable[[Kind], Handlers]]:
    def fail(failure: Exception) -> None:
        client._setups.failure = failure

    with closing(HandlerProcesses(pool._members().slots, recipe, fail)) as processes:
        yield lambda kind: processes


@contextmanager
def _in_this_process() -> Iterator[Callable[[Kind], Handlers]]:
    loop = start_event_loop()
    # A thread that ended would leave its database connection open until the next full garbage collection.
    tasks, threads = HandlerTasks(loop), HandlerThreads(keeps_idle=True)
    try:
        yield lambda kind: tasks if kind.is_async else threads
    finally:
        loop.call_soon_threadsafe(loop.stop)
