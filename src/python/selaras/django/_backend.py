"""Stores Django's tasks as jobs, with one queue for each of Django's queue names."""

from __future__ import annotations

import secrets
import time
from bisect import bisect_right
from collections.abc import Mapping, Sequence
from typing import Any

from django.tasks import Task, TaskResult
from django.tasks.backends.base import BaseTaskBackend
from django.tasks.exceptions import InvalidTaskBackend, TaskResultDoesNotExist
from django.tasks.signals import task_enqueued
from django.utils.json import normalize_json
from django.utils.module_loading import import_string

from .._client import ClientOptions, Selaras
from .._errors import ProblemError
from .._jobs.jobs import path_of
from .._tasks.kinds import Kind
from . import _registry
from ._results import Call, abbreviation, call_in, result_of

_PRIORITY_STEPS = (-49, -9, -1, 0, 1, 2, 10, 50, 100)
"""The lowest Django priority for each message priority from 1 to 9. Small numbers are the common ones."""

_clients: dict[tuple[str, str], Selaras] = {}
"""Django creates a backend for each thread and each async request, and these share a client."""


class SelarasBackend(BaseTaskBackend):
    supports_defer = supports_async_task = supports_get_result = supports_priority = True

    def __init__(self, alias: str, params: dict[str, Any]) -> None:
        super().__init__(alias, params)
        self.prefix: str = self.options.get("prefix", "django.")
        try:
            self._check_options()
        except (TypeError, ValueError) as mistake:
            raise InvalidTaskBackend(f"Invalid OPTIONS in TASKS[{alias!r}]: {mistake}") from None

    def _check_options(self) -> None:
        if unknown := self.options.keys() - ClientOptions.__optional_keys__ - {"nodes", "prefix", "queues", "modules"}:
            raise TypeError(f"unknown options: {', '.join(sorted(unknown))}")
        if not isinstance(self.prefix, str):
            raise TypeError(f"prefix must be a string, not {self.prefix!r}")
        for name in ("modules", "interceptors"):
            paths = self.options.get(name, ())
            if not isinstance(paths, list | tuple) or not all(isinstance(it, str) for it in paths):
                raise TypeError(f"{name} must be a list of dotted paths, not {paths!r}")
        queues = self.options.get("queues", {})
        if not isinstance(queues, Mapping) or not all(isinstance(it, Mapping) for it in queues.values()):
            raise TypeError(f"queues must map each name to a dictionary of options, not {queues!r}")
        for name, options in queues.items():
            if self.queues and name not in self.queues:
                raise ValueError(f"{name!r} is missing from QUEUES")
            Kind(name, id, options)  # which checks them

    @property
    def client(self) -> Selaras:
        """The backend's client, for locks, the cache and tasks with their own queues."""
        options = {name: it for name, it in self.options.items() if name not in ("prefix", "queues", "modules")}
        key = (self.alias, repr(options))
        if key not in _clients:
            options["interceptors"] = [import_string(path)() for path in options.get("interceptors", ())]
            _clients.setdefault(key, Selaras(**options))
        return _clients[key]

    def validate_task(self, task: Task) -> None:
        """Django calls this for every task that is defined."""
        super().validate_task(task)
        _registry.register(task)

    def enqueue(self, task: Task, args: Sequence[Any], kwargs: Mapping[str, Any]) -> TaskResult:
        self.validate_task(task)
        now, run_after = int(time.time() * 1000), task.run_after and task.run_after.timestamp() * 1000
        call = Call(task.module_path, normalize_json(args), normalize_json(kwargs), int(task.priority), run_after, now)
        job = self.client.submit(
            self.prefix + task.queue_name,
            vars(call),
            job_id=_registry.tag_of(call.task) + secrets.token_hex(12),
            priority=bisect_right(_PRIORITY_STEPS, call.priority),
            delay=(run_after - now) / 1000 if run_after and run_after > now else None,
        )
        task = task if task.backend == self.alias else task.using(backend=self.alias)
        result = result_of(task, call, {"job_id": job.id, "state": "waiting"})
        task_enqueued.send(type(self), task_result=result)
        return result

    def get_result(self, result_id: str) -> TaskResult:
        """Follows a job that an operator has rerun to its latest run."""
        queue_name, _, job_id = (result_id := str(result_id)).rpartition(":")
        queue_name = next((it for it in self.queues if abbreviation(it) == queue_name), queue_name)
        is_possible = (
            queue_name and job_id and result_id.isprintable() and (not self.queues or queue_name in self.queues)
        )
        if not (record := self._details(queue_name, job_id) if is_possible else None):
            raise TaskResultDoesNotExist(result_id)
        if "latest_run" in record:
            record = (self._details(queue_name, record["latest_run"]) or record) | {"job_id": job_id}
        call = call_in(record)
        task = self._task_of(call, job_id)
        call = call or Call(task.module_path)
        return result_of(call.applied_to(task, self.alias, queue_name), call, record)

    def _details(self, queue_name: str, job_id: str) -> dict[str, Any] | None:
        client = self.client
        try:
            return client.call("GET", path_of("job", client.job(self.prefix + queue_name, job_id)) + "/details")
        except ProblemError as refusal:
            if refusal.status in (400, 404, 414):
                return None
            raise

    def _task_of(self, call: Call | None, job_id: str) -> Task:
        def find() -> Task | None:
            return _registry.find(call.task) if call else _registry.find_by_tag(job_id)

        if not find():
            _registry.discover(self.options.get("modules", ()))
        if not (task := find()):
            raise TaskResultDoesNotExist(f"The task of the job {job_id} is not defined in this project.")
        return task
