import os
import signal

import pytest
from command import BOUND, is_running
from conftest import problem

MODES = pytest.mark.parametrize("mode", [[], ["--processes"]], ids=["threads", "processes"])


def start(command, *options):
    command.start("selaras", "worker", "chores", "--concurrency=1", *options)


def submit(command, task, *args, **fields):
    return command.deliver(f"chores.{task}", {"args": args}, **fields)


def run(command, task, *args, **fields):
    return command.outcome(submit(command, task, *args, **fields))


def serving_pid(command):
    return run(command, "echo")["result"]["pid"]


@MODES
def test_results_failures_and_context(command, mode):
    start(command, *mode)
    pid = serving_pid(command)
    assert (pid != command.process.pid) == bool(mode)
    assert [run(command, "price")["result"] for _ in range(2)] == ["2.67"] * 2
    assert run(command, "fail", "reject")["dead"]
    assert run(command, "fail", "result")["dead"]
    assert run(command, "fail", "exit")["error"] == "SystemExit: 1"
    assert run(command, "exit_async", True)["error"] == "SystemExit: 5"
    assert run(command, "exit_async", False)["result"] == "finished"
    assert "chores.py" in run(command, "fail", "raise")["stack_trace"]
    assert command.outcome(command.deliver("chores.echo", {"task": "os.getpid"}))["dead"]
    for task in ("echo", "echo_async"):
        assert run(command, task, "é", properties={"tenant": "a"})["result"] == {
            "value": "é",
            "tenant": "a",
            "pid": pid,
        }
        assert run(command, task)["result"]["tenant"] is None


@MODES
def test_progress_checkpoints_cancellation_and_lost_leases(node, command, mode):
    start(command, *mode)
    job = submit(command, "resume", checkpoint=4)
    assert command.outcome(job)["result"] == command.reported(job, "checkpoint") == 5
    assert command.reported(job, "progress") == 9999
    node.on("/queue/extend/chores.resume", lambda body: problem(413, "large") if "checkpoint" in body else {})
    assert run(command, "resume", checkpoint=4)["result"] == 413
    for task, answer, error in [
        ("wait", {"cancel_requested": True}, "CancelRequestedError"),
        ("wait_async", {"cancel_requested": True}, "CancelRequestedError"),
        ("wait", problem(409, "stale receipt"), "stale receipt"),
    ]:
        node.on(f"/queue/extend/chores.{task}", lambda body, answer=answer: answer if "progress" in body else {})
        assert error in run(command, task)["error"]


@MODES
def test_sigterm_to_every_process_lets_the_job_finish(node, command, mode):
    start(command, *mode)
    job = submit(command, "wait")
    pid = command.reported(job, "progress")
    for each in {pid, command.process.pid}:
        os.kill(each, signal.SIGTERM)
    command.until(lambda: any(it.body.get("closed") for it in node.requests))
    (command.directory / "go").touch()
    assert command.outcome(job)["result"] == "finished"
    assert command.process.wait(BOUND) == 0
    assert not is_running(pid)


def test_child_has_the_interpreter_flags_and_serves_a_queue_named_by_an_enum(command):
    command.start("selaras", "worker", "chores", "--concurrency=1", "--processes", flags=["-O", "-Xutf8"])
    assert run(command, "flags")["result"] == [1, 1]


def test_child_is_replaced_after_its_time_limit_a_crash_or_an_idle_death(command):
    start(command, "--processes")
    pid = serving_pid(command)
    programs = run(command, "start_programs")["result"]
    nack = run(command, "overrun")
    assert "exceeded the time limit of 200 ms" in nack["error"] and "excused" not in nack
    command.until(lambda: not any(map(is_running, [pid, *programs])))
    programs = run(command, "start_programs")["result"]
    assert "exited with status 3" in run(command, "fail", "crash")["error"]
    command.until(lambda: not any(map(is_running, programs)))
    os.kill(pid := serving_pid(command), signal.SIGKILL)
    command.until(lambda: f"idle process {pid} was ended by signal 9" in command.log())
    assert run(command, "fan_out")["result"] == [1, 2]


def test_child_is_replaced_after_its_jobs_or_above_its_memory(command):
    start(command, "--processes", "--max-jobs-per-process=2", "--max-memory-per-process=100")
    large = "x" * 400_000
    jobs = [submit(command, "echo", value) for value in (1, 2, large, 4)]
    results = [command.outcome(job)["result"] for job in jobs]
    assert results[2]["value"] == large
    assert results[0]["pid"] == results[1]["pid"] != results[2]["pid"] == results[3]["pid"]
    assert run(command, "grow", 100)["result"]["pid"] != serving_pid(command)


@pytest.mark.parametrize("number", [signal.SIGKILL, signal.SIGTERM])
def test_no_process_outlives_the_worker(command, number):
    start(command, "--processes", "--grace=0")
    job = submit(command, "hog")
    pids = command.reported(job, "progress")
    command.process.send_signal(number)
    command.until(lambda: not any(map(is_running, pids)))
    if number == signal.SIGTERM:
        assert command.outcome(job)["excused"]
        assert command.process.wait(BOUND) == 0


def test_no_job_is_taken_until_a_child_has_started(node, command):
    start(command, "--processes", "--max-jobs-per-process=2")
    serving_pid(command)
    (command.directory / "broken").touch()
    serving_pid(command)
    polls = len(node.bodies("/queue/consume/chores.echo"))
    job = submit(command, "echo")
    command.until(lambda: "will try again" in command.log())
    assert len(node.bodies("/queue/consume/chores.echo")) == polls
    (command.directory / "broken").unlink()
    assert "result" in command.outcome(job)


def test_declares_and_serves_the_selected_queues_after_an_outage(node, command):
    node.on("PATCH /queue/chores.echo", problem(503, "unavailable"), {})
    start(command, "--queues=chores.echo*", "--exclude=*async")
    serving_pid(command)
    settings = {"max_deliveries": 3, "retry_delay_ms": 500, "retry_immediate": 0, "retry_delay_max_ms": None}
    assert node.bodies("/queue/chores.echo")[-1].items() >= settings.items()
    assert node.bodies("/schedule/chores.echo")[0].items() >= {"cron": "0 3 * * *", "job": True}.items()
    assert {it.path.partition("?")[0].rpartition("/")[2] for it in node.requests} == {"chores.echo"}


@pytest.mark.parametrize("refusal", [None, problem(400, "bad request", member="unique_name")])
def test_scheduled_runs_have_the_unique_name_of_a_submit_unless_the_nodes_are_older(node, client, command, refusal):
    node.on("/schedule/chores.echo", lambda body: refusal if refusal and "unique_name" in body else {})
    node.on("/queue/produce/q", {"job_id": "j"})
    client.task(queue="q", unique_until="finished")(lambda value=None: None).submit(None)
    start(command)
    serving_pid(command)
    name = node.bodies("/queue/produce/q")[0]["name"]["unique"]
    assert [it.get("unique_name") for it in node.bodies("/schedule/chores.echo")] == [name] + [None] * bool(refusal)


@pytest.mark.parametrize(
    ("arguments", "status", "text"),
    [
        ("chores.py", 2, "cannot find the module 'chores.py'"),
        ("json", 2, "no tasks are defined in json"),
        ("chores --queues=mail", 2, "'mail' matches none of the queues"),
        ("chores --max-jobs-per-process=1", 2, "need --processes"),
        ("chores", 1, "use --no-declare"),
        ("chores --processes --concurrency=1 --no-declare", 1, "cannot start a child process"),
    ],
)
def test_mistakes_end_the_command(node, command, arguments, status, text):
    node.on("PATCH /queue/chores.echo", problem(403, "forbidden"))
    (command.directory / "broken").touch()
    command.start("selaras", "worker", *arguments.split())
    assert command.process.wait(BOUND) == status
    assert text in command.log()
