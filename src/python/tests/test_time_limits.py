import asyncio
import threading

import pytest
from conftest import ACK, CONSUME, EMPTY, EXTEND, NACK, delivery, eventually

from selaras import UnavailableError


@pytest.mark.parametrize(("own", "of_queue"), [(0.1, {}), (60, {"time_limit_ms": 100})])
def test_hung_handler_loses_its_message_and_keeps_its_slot(node, client, caplog, own, of_queue):
    end = threading.Event()
    node.on(CONSUME, delivery(1, heartbeat_ms=50, **of_queue), delivery(2), EMPTY)
    worker = client.worker("q", lambda message: end.wait(60), time_limit=own)
    eventually(lambda: node.bodies(NACK) and "all its handlers are stuck" in caplog.text)
    nack = node.bodies(NACK)[0]
    assert nack["error"] == "the handler exceeded the time limit of 100 ms; the handler may still be running"
    assert "excused" not in nack
    assert (worker.healthy, len(node.bodies(CONSUME))) == (False, 1)
    end.set()
    eventually(lambda: node.bodies(ACK))
    assert (worker.healthy, node.receipts(NACK), node.receipts(ACK)) == (True, ["r1"], ["r2"])


def test_error_after_the_time_limit_names_the_limit_and_counts(node, async_client):
    async def handle(message):
        try:
            await asyncio.sleep(60)
        finally:
            raise UnavailableError("away") from None

    async def main():
        async with async_client:
            async_client.worker("q", handle)
            await asyncio.to_thread(eventually, lambda: node.bodies(NACK))

    node.on(CONSUME, delivery(1, time_limit_ms=100), EMPTY)
    asyncio.run(main())
    assert node.bodies(NACK)[0]["error"].startswith("the handler exceeded the time limit of 100 ms")
    assert "excused" not in node.bodies(NACK)[0]


def test_ignored_cancellation_makes_the_worker_unhealthy_and_keeps_the_lease(node, client, monkeypatch):
    monkeypatch.setattr("selaras._workers.handling._CANCEL_SECONDS", 0)
    end = threading.Event()
    node.on(CONSUME, delivery(1, job_id="j"), EMPTY)
    node.on(EXTEND, {"success": True, "cancel_requested": True})
    worker = client.worker("q", lambda message: end.wait(60))
    eventually(lambda: not worker.healthy)
    end.set()
    eventually(lambda: worker.healthy and node.bodies(ACK))
    assert not node.bodies(NACK)


def test_wait_for_a_blocked_event_loop_costs_no_attempt(node, async_client, skip_time):
    handled = []

    async def main():
        async with async_client:
            worker = async_client.worker("q", handled.append, lease=600)
            eventually(lambda: any(it.get("untried") for it in node.bodies(EXTEND)))
            skip_time(601)
            eventually(lambda: node.bodies(NACK))
            assert not worker.healthy

    node.on(CONSUME, delivery(1, time_limit_ms=100), EMPTY)
    asyncio.run(main())
    assert (handled, [it.get("untried") for it in node.bodies(NACK)]) == ([], [True])
