import asyncio
import pickle
import threading
import time

import pytest
from conftest import ACK, CONSUME, EMPTY, EXTEND, HANG_UP, NACK, SEND, delivery, eventually, problem

from selaras import CancelRequestedError, JobFailedError, JobTimeoutError, Outgoing, ProblemError, SelarasError
from selaras.testing import AsyncFakeSelaras, FakeMessage, FakeSelaras, Sent

JOB, JOIN, PARTS, SEAL, CANCEL = "/job/q/j", "/join/q/j", "/join/q/j/parts", "/join/q/j/seal", "/job/q/j/cancel"


def record(state, **members):
    return {"queue": "q", "job_id": "j", "state": state, "deliveries": 1, "created_at": 1, **members}


def submitted(body):
    if "messages" in body:
        return {"results": [submitted(entry) for entry in body["messages"]]}
    return {"success": True, "message_id": "m", "job_id": body["job_id"]}


def added(body):
    return {"results": [{"success": True} for _ in body["parts"]]}


def last_step_of(state, reason=""):
    outcome = {"selaras_join_id": "j", "selaras_join_state": state, "selaras_join_reason": reason}
    return FakeMessage(0, queue="q", properties=outcome)


def results_in(acks):
    results = {}
    for body in acks:
        receipts = body.get("receipts") or [body["receipt"]]
        results |= zip(receipts, body.get("results") or [body.get("result")] * len(receipts), strict=True)
    return results


def jobs(*numbers):
    return {"messages": [delivery(number, job_id=f"j{number}") for number in numbers]}


def test_job_id_begins_with_its_key_and_is_only_for_submit(node, client):
    node.on(SEND, submitted)
    assert client.submit("q", 1, key="ann").id.startswith("{ann}")
    with pytest.raises(TypeError, match="submit"):
        client.send_all("q", [Outgoing(1, job_id="j")])


def test_submits_of_tasks_share_calls(node, async_client):
    async def main():
        await async_client.submit("q", 0)
        return await asyncio.gather(*(async_client.submit("q", n, job_id=str(n)) for n in range(100)))

    node.on(SEND, lambda body: (time.sleep(0.02), submitted(body))[1])
    assert [job.id for job in asyncio.run(main())] == [str(n) for n in range(100)]
    assert len(node.bodies(SEND)) < 50


def test_wait_outlasts_failures_and_gives_the_error(node, client):
    failed = record("failed", reason="rejected", error="no paper")
    node.on(JOB, HANG_UP, problem(503, "stops"), problem(429, "too many"), record("running"), failed)
    with pytest.raises(JobFailedError, match=r"has failed \(rejected\): no paper") as failure:
        client.job("q", "j").result()
    copy = pickle.loads(pickle.dumps(failure.value))
    assert (copy.job_id, copy.state, copy.reason, copy.error) == ("j", "failed", "rejected", "no paper")


def test_only_jobs_have_results_and_progress(node, client):
    def handle(messages):
        messages[0].progress(object())
        return [object(), "small", None, "x" * 9000]

    node.on(CONSUME, {"messages": [delivery(0), *jobs(1, 2, 3)["messages"]]}, EMPTY)
    client.batch_worker("q", handle)
    eventually(lambda: len(node.receipts(ACK)) == 4)
    assert results_in(node.bodies(ACK)) == {"r0": None, "r1": "small", "r2": None, "r3": "x" * 9000}
    assert any(body.get("receipt") == "r3" for body in node.bodies(ACK))
    assert not any("r0" in str(body) for body in node.bodies(EXTEND))


def test_list_with_too_few_results_fails_its_jobs(node, client):
    node.on(CONSUME, jobs(1, 2), EMPTY)
    client.batch_worker("q", lambda messages: [1])
    eventually(lambda: len(node.bodies(NACK)) == 2)
    assert all(body["dead"] and "one result for each" in body["error"] for body in node.bodies(NACK))


def test_last_progress_comes_before_the_acknowledgement(node, client):
    node.on(CONSUME, jobs(1), EMPTY)
    node.on(EXTEND, problem(429, "busy"), {"success": True})
    client.worker("q", lambda message: [message.progress(n) for n in range(1000)])
    eventually(lambda: node.bodies(ACK))
    # a plain extension of the lease may arrive at any time
    reports = [it.body.get("progress") for it in node.requests if it.path == ACK or "progress" in it.body]
    assert reports[-2:] == [999, None]
    assert len(node.bodies(EXTEND)) < 10


def test_running_jobs_share_extensions_and_one_that_returns_has_succeeded(node, client):
    def handle(message):
        cancelled = threading.Event()
        message.on_cancel(cancelled.set)
        assert cancelled.wait(20)
        if message.body == 1:
            message.check()
        return "finished"

    node.on(CONSUME, jobs(1, 2), EMPTY)
    node.on(EXTEND, {"results": [{"success": True, "cancel_requested": True}] * 2})
    client.worker("q", handle, concurrency=2, lease=3600)
    eventually(lambda: node.bodies(ACK) and node.bodies(NACK))
    assert sorted(node.bodies(EXTEND)[0]["receipts"]) == ["r1", "r2"]
    assert node.bodies(ACK)[0]["result"] == "finished"
    assert node.bodies(NACK)[0]["error"].startswith("CancelRequestedError")


def test_parts_wait_in_bounded_batches_and_are_stored_before_the_seal(node, client):
    made, ahead = [], []

    def slowly(body):
        time.sleep(0.05)
        ahead.append(len(made) - body["parts"][0]["message"])
        return added(body)

    node.on(PARTS, problem(429, "queue full"), slowly)
    with client.join(then="q", join_id="j") as join:
        for number in range(2000):
            made.append(join.submit("pages", number))
    assert [part["message"] for body in node.bodies(PARTS)[1:] for part in body["parts"]] == list(range(2000))
    assert max(ahead) <= 1000
    assert node.requests[-1].path == SEAL
    assert node.bodies(JOIN)[0]["job_id"] == join.last_step.id == "{j}then"
    with pytest.raises(ValueError, match="within its block"):
        join.submit("pages", 1)


@pytest.fixture
def random_id_is_j(monkeypatch):
    monkeypatch.setattr("selaras._jobs.joins.placed", lambda *_: "j")


@pytest.mark.usefixtures("random_id_is_j")
def test_refused_part_cancels_the_join(node, client):
    node.on(PARTS, {"results": [problem(413, "too large")]})
    node.on(CANCEL, record("cancelled"))
    with pytest.raises(ProblemError, match="too large"), client.join(then="q") as join:
        join.submit("pages", 1)
    assert node.bodies(CANCEL) and not node.bodies(SEAL)


def test_exception_leaves_a_named_join_open_for_the_retry(node, client, async_client):
    node.on(PARTS, {"results": [problem(404, "not found")]})
    with pytest.raises(OSError, match="no list"), client.join(then="q", join_id="j"):
        raise OSError("no list")
    with pytest.raises(ProblemError, match="not found"):
        asyncio.run(async_client.after([client.job("pages", "gone")], then="q", join_id="j"))
    assert {it.path for it in node.requests} == {JOIN, JOB, PARTS}


@pytest.mark.usefixtures("random_id_is_j")
def test_failed_after_cancels_only_its_last_step(node, client, async_client):
    last_step, earlier = "/job/q/%7Bj%7Dthen/cancel", [client.job("pages", "gone")]
    node.on(PARTS, {"results": [problem(404, "not found")]})
    node.on(last_step, record("cancelled"))
    with pytest.raises(ProblemError, match="not found"):
        client.after(earlier, then="q")
    with pytest.raises(ProblemError, match="not found"):
        asyncio.run(async_client.after(earlier, then="q"))
    assert [it.path for it in node.requests if it.path in (last_step, SEAL, CANCEL)] == [last_step, SEAL] * 2


@pytest.mark.usefixtures("random_id_is_j")
def test_part_with_a_reused_id_is_a_duplicate(node, client, async_client):
    def answer(body):
        return {"results": [{"success": True, "duplicate": it["job_id"] != "new"} for it in body["parts"]]}

    async def main():
        async with async_client.join(queue="q") as join:
            return [await join.submit("pages", 1, job_id=it) for it in ids]

    ids = ["old", "new", None]
    node.on(PARTS, answer)
    with client.join(queue="q") as join:
        assert [join.submit("pages", 1, job_id=it).duplicate for it in ids] == [True, False, False]
    assert [part.duplicate for part in asyncio.run(main())] == [True, False, False]


def test_later_join_with_the_same_id_has_new_parts(node, client):
    def part_id():
        with client.join(queue="q", join_id="j") as join:
            return join.submit("pages", 1).id

    node.on(JOB, record("running"), record("running"), record("running", created_at=2))
    node.on(PARTS, added)
    assert part_id() == part_id() != part_id()


@pytest.mark.usefixtures("random_id_is_j")
def test_cancelled_task_cancels_its_join(node, async_client):
    async def fill():
        async with async_client.join(then="q"):
            asyncio.current_task().cancel()
            await asyncio.sleep(20)

    node.on(CANCEL, record("cancelled"))
    with pytest.raises(asyncio.CancelledError):
        asyncio.run(fill())
    assert node.bodies(CANCEL) and not node.bodies(SEAL)


def test_ids_of_added_parts_follow_from_the_part_and_the_content():
    def ids(job_id, *bodies):
        selaras = FakeSelaras()
        with selaras.join_of(FakeMessage(0, job_id=job_id)) as join:
            return {join.submit("pages", body).id for body in bodies}

    first = ids("a", {"x": 1, "y": 2}, 3, 3)
    assert len(first) == 3
    assert ids("a", 3, {"y": 2, "x": 1}, 3) == first
    assert not ids("b", 3) & first


def test_dropped_result_is_an_error(node, client):
    part = {"queue": "pages", "job_id": "p", "state": "succeeded"}
    node.on(PARTS, {"parts": [part | {"result": 1}], "next": 7}, {"parts": [part | {"reason": "result_dropped"}]})
    results = client.results(last_step_of("succeeded"))
    assert next(results) == 1
    with pytest.raises(JobFailedError, match="no room for the result"):
        next(results)
    assert node.requests[-1].path.endswith("after=7")


def test_fakes_record_jobs_joins_and_progress():
    async def main():
        await selaras.after([await selaras.submit("a", 1)], then="b", message=2)

    selaras, message = AsyncFakeSelaras(), FakeMessage(0, job_id="j")
    asyncio.run(main())
    assert selaras.sent == [Sent(1, queue="a"), Sent(2, queue="b")]
    message.progress((1, 2))
    assert message.reported == [[1, 2]]
    with pytest.raises(ValueError, match="1024"):
        message.progress("x" * 1024)
    message.request_cancel()
    with pytest.raises(CancelRequestedError):
        message.check()


@pytest.mark.parametrize(
    ("state", "reason"), [("expired", "never_sealed"), ("cancelled", "requested"), ("running", "")]
)
def test_incomplete_join_has_no_results(node, client, async_client, state, reason):
    async def first(join):
        return await anext(async_client.results(join))

    node.on(JOB, record(state, reason=reason, join={"sealed": False}))
    node.on(PARTS, {"parts": [record("succeeded", result=1)]})
    for join in client.job("q", "j"), last_step_of(state, reason):
        with pytest.raises(JobFailedError, match=reason or "has not ended"):
            next(client.results(join))
        with pytest.raises(JobFailedError, match=reason or "has not ended"):
            asyncio.run(first(join))


def test_results_name_the_part_that_failed_the_join(node, client):
    node.on(PARTS, {"parts": [record("cancelled", reason="join_ended"), record("failed", job_id="p", error="torn")]})
    with pytest.raises(JobFailedError, match="job p of 'q' has failed: torn"):
        next(client.results(last_step_of("failed", "part_failed")))


@pytest.mark.parametrize("kind", ["threads", "asyncio"])
@pytest.mark.parametrize(
    ("results_of", "expected"),
    [
        (lambda batch: {it: it.body for it in batch}, {"r1": 1, "r2": 2}),
        (lambda batch: {batch[0]: batch[0].body}, {"r1": 1}),
        (lambda batch: [None for _ in batch], {"r1": None, "r2": None}),
        (lambda batch: [it.body for it in batch], {}),
        (lambda batch: [batch.pop(0).body, batch.pop(0).body], {}),
    ],
)
def test_sorted_batch_gives_no_job_the_result_of_another(node, client, async_client, kind, results_of, expected):
    def handle(batch):
        batch.sort(key=lambda it: it.body)
        return results_of(batch)

    async def main():
        async with async_client:
            (client if kind == "threads" else async_client).batch_worker("q", handle)
            await asyncio.to_thread(eventually, lambda: len(node.receipts(ACK) + node.receipts(NACK)) == 2)

    node.on(CONSUME, jobs(2, 1), EMPTY)
    asyncio.run(main())
    assert results_in(node.bodies(ACK)) == expected


def test_wait_does_not_queue_behind_a_backlog_of_others(node, async_client, monkeypatch):
    async def short_wait():
        async with async_client:
            short = asyncio.ensure_future(async_client.job("q", "open").wait(1))
            others = asyncio.gather(*(async_client.job("q", "j").wait(600) for _ in range(80)), return_exceptions=True)
            with pytest.raises(JobTimeoutError):
                await asyncio.wait_for(short, 20)
        await others

    async def newcomer():
        async with async_client:
            others = asyncio.gather(*(async_client.job("q", "j").wait(600) for _ in range(32)), return_exceptions=True)
            await asyncio.sleep(0)
            assert await asyncio.wait_for(async_client.job("q", "done").result(600), 20) == 7
        await others

    end = threading.Event()
    monkeypatch.setattr("selaras._transport.aio_calls._CALLS_MAX", 2)
    node.on(JOB, lambda: end.wait(60) and HANG_UP)
    node.on("/job/q/open", record("waiting"))
    node.on("/job/q/done", record("succeeded", result=7))
    asyncio.run(short_wait())
    asyncio.run(newcomer())
    end.set()


def test_checkpoint_needs_a_confirmation_and_a_failure_has_a_bounded_trace(node, client):
    def handle(message):
        message.checkpoint(message.last_checkpoint + 1)
        try:
            message.checkpoint(message.last_checkpoint + 1)
        except SelarasError as failure:
            raise RuntimeError("x" * 100_000) from failure

    node.on(CONSUME, {"messages": [delivery(1) | {"job_id": "j", "checkpoint": 0}]}, EMPTY)
    node.on(EXTEND, lambda body: problem(400, "bad checkpoint") if body.get("checkpoint") == 2 else EMPTY)
    client.worker("q", handle)
    eventually(lambda: node.bodies(NACK))
    assert [body["checkpoint"] for body in node.bodies(EXTEND) if "checkpoint" in body] == [1, 2]
    nack = node.bodies(NACK)[0]
    assert "bad checkpoint" in nack["error"]
    assert "@" in nack["worker"]
    assert "in handle" in nack["stack_trace"]
    assert len(nack["stack_trace"]) < 4096


def test_listing_and_rerunning_follow_the_cursor_past_empty_pages(node, client):
    page = {"queue": "q", "rerun": 2, "already_rerun": 1, "skipped": 1, "errors": [{"job_id": "a", "detail": "gone"}]}
    node.on("/job-list", {"jobs": [], "next": "c"}, {"jobs": [record("failed", rerun_as="k")]})
    node.on("/jobs/q/rerun", page | {"next": "c"}, page)
    assert [job.rerun_as for job in client.jobs("q", state="failed")] == ["k"]
    assert vars(client.rerun_all("q")) == {"rerun": 4, "already_rerun": 2, "skipped": 2, "errors": {"a": "gone"}}
    with pytest.raises(TypeError, match="datetime"):
        client.rerun_all("q", since=5)


def test_fakes_record_checkpoints_and_reruns():
    selaras, message = FakeSelaras(), FakeMessage(0, job_id="j", last_checkpoint=4)
    asyncio.run(message.checkpoint_async(message.last_checkpoint + 1))
    assert message.checkpoints == [5]
    assert [selaras.job("q", "j").rerun().duplicate for _ in range(2)] == [False, True]
    assert selaras.reruns == [("q", "j")]


@pytest.mark.parametrize("join_id", [None, "j"])
def test_added_parts_have_the_ids_of_release_0_7_in_every_run(node, client, join_id):
    failed, repair = {"queue": "q", "job_id": "j"}, {"queue": "q", "job_id": "{j}~rerun-1"}
    first = record("running", job_id="j1", part_of=[failed])
    rerun = record("running", job_id="{j1}~rerun-1", created_at=2, part_of=[repair], first_run=first)
    node.on("/job/q/j1", first, first | {"part_of": [failed, repair]}, rerun)
    node.on(PARTS, added)
    node.on("/join/q/%7Bj%7D~rerun-1/parts", added)
    for _ in range(3):
        with client.join_of(FakeMessage(0, queue="q", job_id="j1"), join_id=join_id) as join:
            assert join.submit("q", "leaf").id == "db7103632ee9ce92ac7310c8-0"
