"""Runs a Django project's tasks in the worker command."""

from __future__ import annotations

import asyncio
import inspect
import logging
import threading
import traceback
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from typing import Any

import django
from asgiref.sync import async_to_sync
from django.apps import apps
from django.core.cache import caches, close_caches
from django.db import close_old_connections, connections, reset_queries
from django.tasks import DEFAULT_TASK_QUEUE_NAME, TaskContext, TaskResult, TaskResultStatus, task_backends
from django.tasks.base import TaskError
from django.tasks.signals import task_finished, task_started
from django.utils import timezone
from django.utils.json import normalize_json

from .._command.application import LOG_FORMAT, Application, UsageError
from .._command.event_loop import start_event_loop
from .._locks.lock import process_name
from .._messages.interceptors import Interceptor
from .._messages.messages import Message
from .._support.threads import log
from .._tasks.kinds import Kind
from .._tasks.tasks import registered
from .._values import to_json
from .._workers.aio_handling import CancelOnLoss
from .._workers.failures import Reject
from . import _registry
from ._backend import SelarasBackend
from ._results import Call, result_of, update

AsyncHandler = Callable[[Message], Awaitable[object]]
Wait = Callable[[AsyncHandler, Message], object]


def load_project(alias: str) -> Application:
    if not apps.ready:  # in a child process that has not run manage.py
        django.setup()
    if alias not in task_backends or not isinstance(backend := task_backends[alias], SelarasBackend):
        raise UsageError(f"TASKS[{alias!r}] must have the BACKEND selaras.django.SelarasBackend")
    _log_to_stderr_by_default()
    _registry.discover(backend.options.get("modules", ()))
    connections.close_all()  # those that imports or system checks have opened
    return Application(backend.client, _kinds_of(backend), (_Tidying(),))


def _kinds_of(backend: SelarasBackend) -> dict[str, Kind]:
    options, worker = backend.options.get("queues", {}), process_name(backend.options.get("name"))
    names = backend.queues or {DEFAULT_TASK_QUEUE_NAME, *options, *_registry.queue_names(backend.alias)}
    wait = _shared_event_loop()
    handle = partial(_handle, backend, worker, wait)
    kinds = {it: Kind(backend.prefix + it, partial(handle, it), options.get(it, {})) for it in names}
    for (client, queue), task in registered.items():
        if client is not backend.client:
            log.warning("%r is not served, since it was not defined with this backend's client", task)
        elif queue in kinds:
            raise UsageError(f"the queue of {task!r} has the name of one of Django's QUEUES")
        elif task._kind.is_async:
            kinds[queue] = replace(task._kind, handler=partial(wait, task._kind.handler), is_async=False)
        else:
            kinds[queue] = task._kind
    return kinds


class _Tidying(Interceptor):
    """Does around a job what Django does around a request."""

    def __init__(self) -> None:
        self._of_thread = threading.local()

    def _use_caches_of_thread(self) -> None:
        """Django keeps cache backends by context, so each job would open its own connections."""
        backends: dict[str, Any] = vars(self._of_thread)
        for alias in caches:
            if alias not in backends:
                backends[alias] = caches.create_connection(alias)
            caches[alias] = backends[alias]

    @contextmanager
    def around(self, message: Message) -> Iterator[None]:
        self._use_caches_of_thread()
        reset_queries()
        close_old_connections()
        try:
            yield
        finally:
            try:
                close_old_connections()
                close_caches()
            except Exception:  # the job's work is done, and must not be repeated for this
                log.exception("cannot close the connections after a job")


def _handle(backend: SelarasBackend, worker: str, wait: Wait, queue_name: str, message: Message) -> object:
    if not (call := Call.parse(message.body)):
        raise Reject("the message is not a Django task")
    if not (task := _registry.find(call.task)):  # which is retried, since a newer worker may have it
        raise LookupError(f"the worker has no task {call.task!r}; is its module missing from the option 'modules'?")
    record = {"job_id": message.job_id, "state": "running", "deliveries": message.deliveries, "worker": worker}
    result = result_of(call.applied_to(task, backend.alias, queue_name), call, record)
    update(result, started_at=(now := timezone.now()), last_attempted_at=now)
    with _signals(type(backend), result):
        context = [TaskContext(task_result=result)] if task.takes_context else []
        function = partial(task.func, *context, *result.args, **result.kwargs)
        value = wait(lambda _: function(), message) if inspect.iscoroutinefunction(task.func) else function()
        update(result, _return_value=_storable(value))
    return call.outcome(result.return_value, worker)


def _storable(value: object) -> object:
    try:
        to_json(value := normalize_json(value))  # Django lets NaN and lone surrogates pass
        return value
    except (TypeError, ValueError) as failure:
        raise failure from Reject("the result is not JSON, so the task is not retried")


@contextmanager
def _signals(sender: type, result: TaskResult) -> Iterator[None]:
    """Django logs a receiver that fails, which does not change the outcome of the job."""

    def finish(status: TaskResultStatus) -> None:
        update(result, status=status, finished_at=timezone.now())
        task_finished.send_robust(sender, task_result=result)

    task_started.send_robust(sender, task_result=result)
    try:
        yield
    except BaseException as failure:
        path = f"{type(failure).__module__}.{type(failure).__qualname__}"
        result.errors.append(TaskError(exception_class_path=path, traceback=traceback.format_exc()))
        finish(TaskResultStatus.FAILED)  # here, since receivers read sys.exc_info()
        raise
    finish(TaskResultStatus.SUCCESSFUL)


def _shared_event_loop() -> Wait:
    """All async jobs run on one loop, as views do under ASGI. Their queries use the waiting thread's connections."""

    async def run(handler: AsyncHandler, message: Message) -> object:
        with CancelOnLoss([message], [message]):
            return await handler(message)

    async def bind() -> Wait:
        wait: Wait = async_to_sync(run)  # which remembers the loop on which it is created
        return wait

    return asyncio.run_coroutine_threadsafe(bind(), start_event_loop()).result()


def _log_to_stderr_by_default() -> None:
    if not log.hasHandlers():
        handler = logging.StreamHandler()
        handler.setFormatter(logging.Formatter(LOG_FORMAT))
        log.addHandler(handler)
        log.setLevel(log.level or logging.INFO)
