import asyncio
import gc
import json
import sys
import threading
import weakref

import pytest
from conftest import ACK, CONSUME, EMPTY, EXTEND, HANG_UP, NACK, delivery, eventually, late, problem

from selaras import NotAllowedError, Reject, Retry, UnavailableError

pytestmark = pytest.mark.usefixtures("way")

HEARTBEAT = "/queue/heartbeat/q"
DELIVERY = {"success": True, "message": 1, "message_id": "m", "receipt": "r", "deliveries": 1}


@pytest.mark.parametrize(
    ("failure", "members"),
    [
        (KeyError("x"), {"error": "KeyError: 'x'"}),
        (SystemExit(3), {"error": "SystemExit: 3"}),
        (ValueError("\ud800" * 2000), {"error": "ValueError: " + "?" * 988}),
        (Reject("no"), {"error": "Reject: no", "dead": True}),
        (Retry("busy", delay=1.5), {"error": "Retry: busy", "delay_ms": 1500}),
        (UnavailableError("away"), {"error": "UnavailableError: away", "excused": True}),
    ],
    ids=lambda it: type(it).__name__,
)
def test_failure_of_a_handler_decides_the_nack(node, client, failure, members):
    def handle(message):
        raise failure

    node.on(CONSUME, DELIVERY, EMPTY)
    client.worker("q", handle)
    eventually(lambda: node.bodies(NACK))
    nack = node.bodies(NACK)[0]
    assert nack == {"receipt": "r", "request_id": nack["request_id"], **members}


def test_coroutine_that_nobody_runs_is_not_acknowledged(node, client):
    async def handle(message):
        pass

    with pytest.raises(TypeError):
        client.worker("q", handle)
    node.on(CONSUME, DELIVERY, EMPTY)
    client.worker("q", lambda message: handle(message))
    eventually(lambda: node.bodies(NACK))
    assert not node.bodies(ACK)


def test_only_a_refusal_of_the_first_poll_ends_the_worker(node, client):
    node.on(CONSUME, problem(401, "unauthorized"), EMPTY, problem(401, "unauthorized"), DELIVERY, EMPTY)
    client.worker("q", print)
    with pytest.raises(NotAllowedError):
        client.run()
    client.worker("q", print)
    eventually(lambda: node.bodies(ACK))


def test_stop_ends_although_handler_and_cluster_hang(node, client):
    began, end = threading.Event(), threading.Event()
    node.on(CONSUME, DELIVERY, HANG_UP)
    node.on(NACK, HANG_UP)
    worker = client.worker("q", lambda message: began.set() or end.wait(60), concurrency=2)
    assert began.wait(20)
    assert worker.stop(grace=0) is False
    assert not worker.running
    end.set()


def test_poll_that_a_stop_cuts_off_is_withdrawn(node, client, way):
    end = threading.Event()
    node.on(CONSUME, lambda: end.wait(60) and DELIVERY)
    worker = client.worker("q", id)
    eventually(lambda: node.requests)
    worker.stop()
    eventually(lambda: node.bodies(HEARTBEAT))
    assert f"poll_id={node.bodies(HEARTBEAT)[0]['poll_id']}&" in node.requests[0].path
    assert node.withdrawals or way == "subscription"
    assert not node.bodies(NACK)
    end.set()


def test_worker_ends_with_its_event_loop(node, async_client):
    async def main():
        return async_client.worker("q", asyncio.sleep)

    node.on(CONSUME, EMPTY)
    worker = asyncio.run(main())
    node.on(CONSUME, DELIVERY, EMPTY)
    eventually(lambda: not worker.running)
    assert not node.bodies(ACK)


@pytest.mark.parametrize("is_stop", [True, False])
@pytest.mark.parametrize(("asks", "verb"), [(True, NACK), (False, ACK)])
def test_stop_or_time_limit_costs_the_work_only_of_a_handler_that_saw_it(
    node, client, monkeypatch, is_stop, asks, verb
):
    monkeypatch.setattr("selaras._workers.worker._ABORT_SECONDS", 20)
    monkeypatch.setattr("selaras._workers.extensions.STOP_SECONDS", 20)
    messages = []

    def handle(message):
        messages.append(message)
        eventually(lambda: not message.held if asks else message._lease.is_lost)

    node.on(CONSUME, DELIVERY, EMPTY)
    worker = client.worker("q", handle, time_limit=None if is_stop else 0.1)
    eventually(lambda: messages)
    worker.stop(grace=0 if is_stop else 20)
    assert node.receipts(verb) == node.receipts(ACK) + node.receipts(NACK) == ["r"]
    assert node.bodies(verb)[0].get("excused", False) == (is_stop and asks)


@pytest.mark.parametrize("exits", [True, False])
def test_listener_that_exits_or_blocks_holds_up_no_other_lease(node, client, exits):
    told, end = [], threading.Event()

    def handle(message):
        message.on_lost(lambda: told.append(message.body) or (sys.exit() if exits else end.wait(60)))
        end.wait(60)

    node.on(CONSUME, {"messages": [delivery(1), delivery(2)]}, EMPTY)
    client.worker("q", handle, concurrency=2, time_limit=0.3)
    eventually(lambda: len(told) == 2)
    end.set()


def test_worker_fails_with_the_thread_of_its_leases(node, client, monkeypatch):
    monkeypatch.setattr("selaras._workers.extensions.Extensions._look", lambda *_: 1 / 0)
    node.on(CONSUME, DELIVERY, EMPTY)
    client.worker("q", lambda message: eventually(lambda: not message.held))
    with pytest.raises(ZeroDivisionError):
        client.run()


def test_only_handler_starts_after_the_acknowledgement_before(node, client):
    seen = []
    node.on(CONSUME, *map(delivery, range(5)), EMPTY)
    client.worker("q", lambda message: seen.append(len(node.receipts(ACK))))
    eventually(lambda: len(seen) == 5)
    assert seen == list(range(5))


@pytest.mark.parametrize(("sees_loss", "verb"), [(True, NACK), (False, ACK)])
def test_lease_that_has_run_out_costs_the_work_only_of_a_handler_that_saw_it(node, client, skip_time, sees_loss, verb):
    def handle(message):
        assert message.held
        skip_time(600)
        eventually(lambda: not message.held if sees_loss else message._lease.is_lost)

    node.on(CONSUME, DELIVERY, EMPTY)
    node.on(EXTEND, HANG_UP)
    client.worker("q", handle, lease=600)
    eventually(lambda: node.bodies(ACK) or node.bodies(NACK))
    assert node.receipts(verb) == ["r"]


def test_handler_stops_its_own_worker(node, async_client):
    async def main():
        worker = async_client.worker("q", lambda message: worker.stop(grace=60))
        await asyncio.wait_for(async_client.run(), 20)

    node.on(CONSUME, DELIVERY, EMPTY)
    asyncio.run(main())
    assert node.bodies(ACK)


def test_partly_sent_batch_is_not_excused(node, client):
    stored = {"success": True, "message_id": "m"}
    node.on("/queue/produce/next", {"success": False, "results": [stored, problem(503, "redis unavailable")]})
    node.on(CONSUME, DELIVERY, EMPTY)
    client.worker("q", lambda message: client.send_all("next", [1, 2]))
    eventually(lambda: node.bodies(NACK))
    assert "excused" not in node.bodies(NACK)[0]


@pytest.mark.parametrize(
    ("text", "verb"), [("9" * 5000, ACK), ("[" * 500_000 + "]" * 500_000, None)], ids=["long", "deep"]
)
def test_extreme_message_is_not_given_back_uncounted(node, client, text, verb):
    node.on(CONSUME, json.dumps(DELIVERY).replace('"message": 1', f'"message": {text}').encode(), EMPTY)
    client.worker("q", id)
    eventually(lambda: len(node.bodies(CONSUME)) > 1 and (not verb or node.bodies(verb)))
    assert (bool(node.bodies(ACK)), node.bodies(NACK), node.withdrawals) == (verb == ACK, [], [])


def test_time_limit_cancels_a_handler_and_counts(node, async_client):
    async def main():
        async with async_client:
            async_client.worker("q", lambda message: asyncio.sleep(60), time_limit=0.1)
            await asyncio.to_thread(eventually, lambda: node.bodies(NACK))

    node.on(CONSUME, DELIVERY, EMPTY)
    asyncio.run(main())
    assert "time limit" in node.bodies(NACK)[0]["error"]
    assert "excused" not in node.bodies(NACK)[0]


def test_exit_in_a_handler_ends_the_run(node, client):
    node.on(CONSUME, DELIVERY, EMPTY)
    client.worker("q", lambda message: sys.exit(3))
    with pytest.raises(SystemExit, match="3"):
        client.run()
    assert node.bodies(NACK)


def test_text_of_a_failure_has_its_causes_and_the_log_its_reason(node, client, caplog):
    def handle(message):
        try:
            raise ConnectionRefusedError("port 9")
        except OSError as cause:
            raise Reject("no such customer " + "x" * 2000) from cause

    node.on(CONSUME, DELIVERY, EMPTY)
    client.worker("q", handle)
    eventually(lambda: node.bodies(NACK))
    text = node.bodies(NACK)[0]["error"]
    assert text.endswith("x; caused by ConnectionRefusedError: port 9")
    assert len(text) <= 1000
    assert "becomes a dead letter: Reject: no such customer" in caplog.text


@pytest.mark.parametrize("kind", ["threads", "asyncio"])
def test_memory_of_a_failed_handler_is_freed_without_the_collector(node, client, async_client, monkeypatch, kind):
    class Large:
        pass

    references = []

    def handle(message):
        large = Large()
        references.extend([weakref.ref(large), weakref.ref(message)])
        raise ValueError

    async def main():
        async with async_client:
            (client if kind == "threads" else async_client).worker("q", handle)
            await asyncio.to_thread(eventually, lambda: references and not any(it() for it in references))

    monkeypatch.setattr("selaras._support.threads.log.disabled", True)  # pytest keeps what is logged
    node.on(CONSUME, DELIVERY, EMPTY)
    gc.disable()
    try:
        asyncio.run(main())
    finally:
        gc.enable()


@pytest.mark.parametrize("kind", ["threads", "asyncio"])
def test_handler_of_lists_settles_each_message(node, client, async_client, kind):
    lists = []

    def handle(messages):
        lists.append([message.body for message in messages])
        if messages[0].body == 3:
            raise KeyError("both")
        messages[1].fail(Reject("only this"))

    async def main():
        async with async_client:
            (client if kind == "threads" else async_client).batch_worker("q", handle, size=3, concurrency=2)
            await asyncio.to_thread(eventually, lambda: len(node.receipts(ACK) + node.receipts(NACK)) == 5)

    node.on(CONSUME, {"messages": [delivery(n) for n in range(5)]}, EMPTY)
    asyncio.run(main())
    assert "max=6" in node.requests[0].path
    assert (sorted(lists), sorted(node.receipts(ACK))) == ([[0, 1, 2], [3, 4]], ["r0", "r2"])
    assert {it["receipt"]: it.get("dead") for it in node.bodies(NACK)} == {"r1": True, "r3": None, "r4": None}


def test_next_poll_waits_for_the_nack(node, client):
    polls = []
    node.on(CONSUME, DELIVERY, EMPTY)
    node.on(NACK, lambda: threading.Event().wait(0.2) or polls.append(len(node.bodies(CONSUME))) or EMPTY)
    client.worker("q", lambda message: 1 / 0)
    eventually(lambda: polls)
    assert polls == [1]


def test_only_a_worker_with_one_handler_stands_by_and_says_why(node, client, caplog, monkeypatch):
    monkeypatch.setattr("selaras._workers.intake._QUIET_STANDBY_SECONDS", 0.2)
    node.on(CONSUME, lambda: DELIVERY if node.bodies(HEARTBEAT) else {**EMPTY, "standby": "unconfirmed"})
    client.worker("q", id)
    eventually(lambda: "stands by: a client that seems to have died" in caplog.text)
    assert not node.bodies(HEARTBEAT)
    client.worker("q", id, concurrency=2)
    eventually(lambda: node.bodies(ACK))


def test_right_that_is_withdrawn_in_an_outage_is_logged_with_its_detail(node, client, caplog):
    node.on(CONSUME, EMPTY, HANG_UP, problem(403, "no right"))
    client.worker("q", id)
    eventually(lambda: "403 no right: words about no right" in caplog.text)


def test_intermittent_refusal_is_logged_once(node, client, caplog):
    node.on(CONSUME, *[DELIVERY, problem(429, "too many calls")] * 4, EMPTY)
    client.worker("q", id)
    eventually(lambda: len(node.bodies(CONSUME)) > 8)
    assert caplog.text.count("cannot consume") == 1


def test_message_that_arrives_after_its_lease_goes_back_untried(node, client):
    node.on(CONSUME, late(DELIVERY, 0.3), EMPTY)
    node.on(EXTEND, problem(409, "receipt not the latest"))
    client.worker("q", lambda message: 1 / 0, lease=0.5)
    eventually(lambda: node.bodies(NACK))
    assert node.bodies(NACK)[0]["untried"]


@pytest.mark.parametrize(("silence", "is_remembered"), [(21, True), (300, False)])
def test_acknowledgement_whose_response_was_lost_is_no_failure(node, client, caplog, skip_time, silence, is_remembered):
    def again(body):
        return EMPTY if body["request_id"] == node.bodies(ACK)[0]["request_id"] else problem(409, "not the latest")

    node.on(CONSUME, DELIVERY, EMPTY)
    node.on(ACK, lambda: skip_time(silence) or HANG_UP, again)
    worker = client.worker("q", id)
    eventually(lambda: len(node.bodies(ACK)) > 1)
    worker.stop()
    assert "not the latest" not in caplog.text
    assert ("is unconfirmed" in caplog.text) != is_remembered
