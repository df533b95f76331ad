"""Django 6 needs Python 3.12, so .ci/clients runs these tests with its newest Python."""

import asyncio
import importlib
import json
from datetime import datetime, timedelta, timezone

import pytest
from conftest import problem

pytest.importorskip("django.tasks")

import django
from django.tasks import default_task_backend
from django.tasks.exceptions import InvalidTaskBackend, TaskResultDoesNotExist, TaskResultMismatch
from django.test import override_settings

from selaras import JobFailedError, Reject
from selaras.django import SelarasBackend

MANAGE = """
import os, sys
from django.core.management import execute_from_command_line
if __name__ == "__main__":
    sys.prepared_in = os.getpid()
    execute_from_command_line(sys.argv)
"""


@pytest.fixture
def tasks(node, monkeypatch):
    monkeypatch.setenv("DJANGO_SETTINGS_MODULE", "depot.settings")
    monkeypatch.setattr("django.conf.global_settings.TIME_ZONE", None)  # or else it changes for all later tests
    django.setup()
    for queue in ("default", "mail"):
        node.on(f"/queue/produce/django.{queue}", lambda body: {"job_id": body["job_id"]})
    backend = django.conf.settings.TASKS["default"] | {"OPTIONS": {"nodes": node.address, "timeout": 20}}
    with override_settings(TASKS={"default": backend}), default_task_backend.client:
        yield importlib.import_module("depot.tasks")


def sent(node, result):
    return node.bodies(f"/queue/produce/django.{result.task.queue_name}")[-1]


def record(node, result_id, **fields):
    queue, job_id = result_id.split(":")
    node.on(f"/job/django.{queue}/{job_id}/details", {"job_id": job_id, "deliveries": 1, "created_at": 1000, **fields})


def test_enqueue_passes_on_the_delay_and_priority(node, tasks, capsys):
    task = tasks.parse.using(run_after=datetime.now(timezone.utc) + timedelta(hours=1), priority=7)
    result = asyncio.run(task.aenqueue(text=("1",)))
    assert f"signal {result.id} READY" in capsys.readouterr().err
    assert 3_000_000 < sent(node, result)["delay_ms"] < 3_600_002
    record(node, result.id, state="waiting", deliveries=0, input=sent(node, result))
    assert task.get_result(result.id) == result
    levels = (-100, -10, -2, -1, 0, 1, 2, 10, 50, 100)
    assert [sent(node, task.using(priority=it).enqueue())["priority"] for it in levels] == list(range(10))


def test_results_of_cancelled_rerun_and_unknown_jobs(node, tasks):
    result = tasks.parse.enqueue("1")
    record(node, result.id, state="cancelled", reason="requested", deliveries=0)
    result.refresh()
    assert (result.status, result.attempts, result.errors[0].exception_class) == ("FAILED", 0, JobFailedError)
    with pytest.raises(TaskResultMismatch):
        tasks.wait.get_result(result.id)
    record(node, result.id, state="failed", latest_run="again")
    record(node, "default:again", state="running")
    assert tasks.parse.get_result(result.id).status == "RUNNING"
    record(node, "default:old", **problem(404, "not found"))
    for unknown in (123, "", "default:", "other:1", "default:old"):
        with pytest.raises(TaskResultDoesNotExist):
            default_task_backend.get_result(unknown)


@pytest.mark.parametrize(
    "options",
    [
        {"typo": 1},
        {"queues": {"typo": {}}},
        {"queues": {"default": {"typo": 1}}},
        {"queues": {"default": "typo"}},
        {"modules": "typo"},
        {"interceptors": "typo"},
        {"prefix": ["typo"]},
    ],
)
def test_bad_option_is_refused(options):
    with pytest.raises(InvalidTaskBackend, match="typo"):
        SelarasBackend("default", {"OPTIONS": options})


@pytest.mark.parametrize("mode", [[], ["--processes"]], ids=["threads", "processes"])
def test_management_command(node, tasks, command, mode):
    def run(result, **fields):
        entry, queue = sent(node, result), f"django.{result.task.queue_name}"
        outcome = command.outcome(command.deliver(queue, entry["message"], job_id=entry["job_id"], **fields))
        if "error" in outcome:
            record(node, result.id, state="failed", input=entry, attempts=[{"attempt": 1, **outcome}])
        else:
            record(node, result.id, state="succeeded", result=outcome["result"])
        return result.task.get_result(result.id)

    (command.directory / "manage.py").write_text(MANAGE)
    command.start("manage", "selaras_worker", "--concurrency=1", *mode)
    good, bad = run(tasks.parse.enqueue("[1]")), run(tasks.parse.enqueue("["))
    assert (good.return_value, good.args, good.attempts) == ([1], ["[1]"], 1)
    assert bad.errors[0].exception_class is json.JSONDecodeError
    assert "not JSON" in run(tasks.parse.enqueue("NaN")).errors[0].traceback
    signals = [line.split()[2] for line in command.log().splitlines() if line.startswith("signal")]
    assert signals == ["RUNNING", "SUCCESSFUL", "RUNNING", "FAILED", "RUNNING", "FAILED"]
    assert node.bodies("/queue/django.mail")[0]["max_deliveries"] == 2

    result = run(tasks.introduce.enqueue(), deliveries=2, properties={"tenant": "a"})
    assert result.return_value == [result.id, 2, "a"]
    for _ in range(2):
        assert run(tasks.surroundings.enqueue()).return_value == [2, True]
        assert run(tasks.break_connection.enqueue()).errors == []
        assert run(tasks.break_connection_async.enqueue()).errors == []
        assert "error" not in command.outcome(command.deliver("native", {}))
    assert "has no task" in command.outcome(command.deliver("django.default", {"task": "os.getpid"}))["error"]
    assert command.outcome(command.deliver("django.default", {"task": 7}))["dead"]
    node.on("/queue/extend/django.default", {"cancel_requested": True})
    assert "CancelRequestedError" in run(tasks.wait.enqueue()).errors[0].traceback


def test_child_starts_without_a_script_that_can_run_only_once(node, tasks, command):
    (command.directory / "manage.py").write_text(f"open('once', 'x'){MANAGE}")
    command.start("manage", "selaras_worker", "--concurrency=1", "--processes")
    assert "error" not in command.outcome(command.deliver("native", {}))
    assert "FileExistsError" in command.log()


def test_result_id_is_short_even_for_a_long_queue_name(node, tasks):
    queue = "customer-notifications-high-priority"
    node.on(f"/queue/produce/django.{queue}", lambda body: {"job_id": body["job_id"]})
    with override_settings(TASKS={"default": django.conf.settings.TASKS["default"] | {"QUEUES": ["default", queue]}}):
        result = tasks.parse.using(queue_name=queue).enqueue("1")
        record(node, released := f"{queue}:{result.id.partition(':')[2]}", state="running")
        assert len(result.id) < 64
        assert [tasks.parse.get_result(it).id for it in (result.id, released)] == [result.id] * 2


def test_error_of_this_package_has_its_public_class(node, tasks):
    result = tasks.parse.enqueue("1")
    record(node, result.id, state="failed", error="Reject: no", stack_trace="selaras._failures.Reject: no")
    result.refresh()
    assert result.errors[0].exception_class is Reject


def test_error_has_its_own_class_and_not_that_of_a_cause_with_the_same_name(node, tasks):
    result = tasks.parse.enqueue("1")
    trace = "redis.exceptions.TimeoutError: slow\n\nTraceback (most recent call last):\nTimeoutError: late"
    record(node, result.id, state="failed", error="TimeoutError: late", stack_trace=trace)
    result.refresh()
    assert result.errors[0].exception_class is TimeoutError
