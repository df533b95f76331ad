"""Converts between Django's tasks and results, and the messages and records of jobs."""

from __future__ import annotations

import builtins
import hashlib
import re
import time
from dataclasses import dataclass, field, fields, replace
from datetime import datetime, timezone
from typing import Any

from django.conf import settings
from django.tasks import Task, TaskResult, TaskResultStatus
from django.tasks.base import TaskError

import selaras

from .._values import to_json

_KEPT_ARGUMENTS_MAX_BYTES = 8 << 10
_STATUSES = {
    "waiting": TaskResultStatus.READY,
    "running": TaskResultStatus.RUNNING,
    "succeeded": TaskResultStatus.SUCCESSFUL,
}


@dataclass(frozen=True)
class Call:
    """The body of a message."""

    task: str
    args: list[Any] = field(default_factory=list)
    kwargs: dict[str, Any] = field(default_factory=dict)
    priority: int = 0
    run_after: float | None = None
    enqueued_at: float | None = None
    """Like `run_after`, in milliseconds since 1970."""

    @staticmethod
    def parse(body: object) -> Call | None:
        if isinstance(body, dict) and "task" in body:
            match call := Call(**{it.name: body[it.name] for it in fields(Call) if it.name in body}):
                case Call(str(), list(), dict(), int(), int() | float() | None, int() | float() | None):
                    return call
        return None

    def outcome(self, value: object, worker: str) -> dict[str, Any]:
        """The result of a job repeats its call, since the message is deleted on success."""
        is_small = len(to_json([self.args, self.kwargs])) <= _KEPT_ARGUMENTS_MAX_BYTES
        return {"value": value, "worker": worker, **vars(self if is_small else replace(self, args=[], kwargs={}))}

    def applied_to(self, task: Task, alias: str, queue_name: str) -> Task:
        terms = {
            "backend": alias,
            "queue_name": queue_name,
            "priority": self.priority,
            "run_after": time_of(self.run_after),
        }
        return task if all(getattr(task, name) == it for name, it in terms.items()) else replace(task, **terms)


def call_in(record: dict[str, Any]) -> Call | None:
    return Call.parse(record.get("result") or record.get("input", {}).get("message"))


def result_of(task: Task, call: Call, record: dict[str, Any]) -> TaskResult:
    """`record` has the fields of a job's details."""
    attempts, outcome = record.get("attempts", [])[::-1], record.get("result") or {}
    result = TaskResult(
        task=task,
        id=_id_of(task, record["job_id"]),
        status=_STATUSES.get(record["state"], TaskResultStatus.FAILED),
        enqueued_at=time_of(call.enqueued_at or record.get("created_at")),
        started_at=time_of(record.get("started_at")),
        last_attempted_at=time_of(_last_start(record)),
        finished_at=time_of(record.get("ended_at")),
        args=call.args,
        kwargs=call.kwargs,
        backend=task.backend,
        errors=_errors(record, attempts),
        worker_ids=_workers(record.get("deliveries", 0), attempts, record.get("worker") or outcome.get("worker")),
    )
    update(result, _return_value=outcome.get("value"))
    return result


def _id_of(task: Task, job_id: str) -> str:
    """Django promises fewer than 64 characters. A long queue name is abbreviated if QUEUES can resolve that."""
    whole = f"{task.queue_name}:{job_id}"
    return whole if len(whole) < 64 or not task.get_backend().queues else f"{abbreviation(task.queue_name)}:{job_id}"


def abbreviation(queue_name: str) -> str:
    return "~" + hashlib.sha256(queue_name.encode()).hexdigest()[:16]


def update(result: TaskResult, **values: object) -> None:
    """Results are frozen for applications, and backends change them in this way."""
    for name, value in values.items():
        object.__setattr__(result, name, value)


def time_of(millis: float | None) -> datetime | None:
    return None if millis is None else datetime.fromtimestamp(millis / 1000, timezone.utc if settings.USE_TZ else None)


def _last_start(record: dict[str, Any]) -> Any:
    if record.get("deliveries", 0) <= 1:
        return record.get("started_at")
    if "ran_ms" in record and "ended_at" in record:
        return record["ended_at"] - record["ran_ms"]
    if (ago := record.get("input", {}).get("last_delivery_ago_ms")) is not None and record["state"] == "running":
        return time.time() * 1000 - ago
    return (record.get("attempts") or [record])[0].get("started_at")


def _workers(deliveries: int, attempts: list[dict[str, Any]], latest: str | None) -> list[str]:
    """Django counts attempts by this list, so it has an entry for each one, even if the worker is not known."""
    known = {deliveries: latest} | {it["attempt"]: it.get("worker") for it in attempts}
    return [known.get(number) or "" for number in range(1, deliveries + 1)]


def _errors(record: dict[str, Any], attempts: list[dict[str, Any]]) -> list[TaskError]:
    failures = list(attempts) or ([record] if "error" in record else [])
    if record["state"] in ("cancelled", "expired") or (record["state"] == "failed" and not failures):
        failures.append({"error": f"the job has ended as {record['state']} ({record.get('reason')})"})
    return [_error_of(it["error"], it.get("stack_trace", it["error"])) for it in failures]


def _error_of(error: str, trace: str) -> TaskError:
    """The error begins with the name of the exception's class, and the traceback has its module."""
    name = re.split("[:;]", error)[0]
    paths = re.findall(rf"^[ |]*((?:[\w<>]+\.)*{re.escape(name)})(?::|$)", trace, re.MULTILINE)
    if paths and paths[-1].startswith("selaras._"):  # private modules differ between releases
        path = f"selaras.{name if hasattr(selaras, name) else 'SelarasError'}"
    elif paths and paths[-1] != name:
        path = paths[-1]
    else:
        path = f"builtins.{name}" if hasattr(builtins, name) else "selaras.JobFailedError"
    return TaskError(exception_class_path=path, traceback=trace + "\n")
