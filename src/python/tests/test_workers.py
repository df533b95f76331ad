import asyncio
import json
import sys
import threading

import pytest
from conftest import HANG_UP, eventually, problem

from selaras import NotAllowedError, Reject, Retry, UnavailableError

CONSUME, ACK, NACK = (f"/queue/{verb}/q" for verb in ("consume", "ack", "nack"))
EMPTY = {"success": True, "message": None}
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


def test_worker_ends_with_its_event_loop(node, async_client):
    async def main():
        return async_client.worker("q", asyncio.sleep)

    node.on(CONSUME, EMPTY)
    worker = asyncio.run(main())
    node.on(CONSUME, DELIVERY, EMPTY)
    eventually(lambda: not worker.running)
    assert not node.bodies(ACK)


@pytest.mark.parametrize("asks", [True, False])
def test_return_after_a_stop_is_acknowledged_only_if_the_handler_did_not_know(node, client, asks):
    messages = []

    def handle(message):
        messages.append(message)
        eventually(lambda: not message.held if asks else message._lease.lost.is_set())

    node.on(CONSUME, DELIVERY, EMPTY)
    worker = client.worker("q", handle)
    eventually(lambda: messages)
    worker.stop(grace=0)
    assert ([nack["excused"] for nack in node.bodies(NACK)], len(node.bodies(ACK))) == (
        ([True], 0) if asks else ([], 1)
    )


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
    eventually(lambda: len(node.bodies(CONSUME)) > 1)
    assert (bool(node.bodies(ACK)), node.bodies(NACK)) == (verb == ACK, [])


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
