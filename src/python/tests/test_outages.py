import asyncio
import socket
import threading

import pytest
from conftest import HANG_UP, eventually, problem

from selaras import AsyncSelaras, NotAllowedError, Selaras, UnavailableError
from selaras._cache import cache_outage

AWAY = problem(503, "redis unavailable")
FORBIDDEN = problem(403, "forbidden")
HIT = {"success": True, "value": "cached", "version": 1}


@pytest.fixture
def hasty(node):
    with Selaras(node.address, timeout=0.5) as made:
        yield made


def read(client, key="k"):
    return client.cache.cached(key, lambda: "loaded", ttl=600)


@pytest.mark.parametrize("fault", [AWAY, HANG_UP, lambda: threading.Event().wait(5) or HANG_UP])
def test_reads_bypass_a_known_outage_until_it_ends(node, client, fault):
    node.on("/cache/k", fault)
    assert {read(client) for _ in range(200)} == {"loaded"}
    assert not client.cache.invalidate("k")
    assert len(node.requests) < 100
    node.on("/cache/k", HIT)
    eventually(lambda: read(client) == "cached")
    assert client.cache.pending_evictions == 0


def test_burst_of_tasks_is_served_while_connections_are_refused():
    async def load():
        return "loaded"

    async def burst(address):
        async with AsyncSelaras(address, timeout=0.5) as client:
            values = await asyncio.gather(*(client.cache.cached("k", load, ttl=60) for _ in range(500)))
            return set(values), await client.cache.invalidate("k"), client.cache.pending_evictions

    with socket.socket() as deaf:
        deaf.bind(("127.0.0.1", 0))
        assert asyncio.run(burst(f"127.0.0.1:{deaf.getsockname()[1]}")) == ({"loaded"}, False, 1)


def test_refused_eviction_holds_up_no_other_and_is_reported_at_close(node, hasty, caplog):
    node.on("/cache/k", AWAY)
    assert not hasty.cache.invalidate("k")
    node.on("/cache/k", FORBIDDEN)
    hasty.cache.invalidate("other")
    eventually(lambda: hasty.cache.pending_evictions == 1)
    assert read(hasty) == "loaded"
    hasty.close()
    assert "closing with 1 pending evictions" in caplog.text
    assert "if this process dies" in caplog.text
    assert "all pending evictions are confirmed" not in caplog.text


def test_value_is_not_served_after_a_failed_delete(node, hasty):
    node.on("/cache/k", HIT)
    node.on("DELETE /cache/k", AWAY)
    with pytest.raises(UnavailableError):
        hasty.cache.delete("k")
    assert read(hasty) == "loaded"
    node.on("DELETE /cache/k", {"success": True})
    eventually(lambda: read(hasty) == "cached")


def test_dropped_eviction_is_logged_and_its_value_is_left_to_expire(node, hasty, monkeypatch, skip_time, caplog):
    monkeypatch.setattr(cache_outage, "KEYS_MAX", 1)
    node.on("/cache/first", AWAY)
    node.on("/cache/k", HIT)
    assert [hasty.cache.invalidate(key) for key in ("first", "k")] == [False, False]
    node.on("/cache/first", HIT)
    eventually(lambda: hasty.cache.pending_evictions == 0)
    assert read(hasty) == "loaded"
    assert "too many evictions" in caplog.text
    eventually(lambda: "all pending evictions are confirmed" in caplog.text)
    skip_time(600)
    eventually(lambda: read(hasty) == "cached")


def test_setup_is_retried_until_the_outage_ends(node, hasty, caplog):
    node.on("/queue/q", AWAY)
    done = hasty.when_available(lambda: hasty.declare_queue("q"))
    eventually(lambda: "will be retried" in caplog.text)
    node.on("/queue/q", {"success": True})
    done.result(20)


def test_close_cancels_a_setup(node, hasty):
    node.on("/queue/q", AWAY)
    done = hasty.when_available(lambda: hasty.declare_queue("q"))
    hasty.close()
    assert done.cancelled()


def test_run_waits_for_a_setup_and_raises_its_refusal(node, caplog):
    node.on("/queue/q", lambda: FORBIDDEN if "will be retried" in caplog.text else AWAY)

    async def start():
        client = AsyncSelaras(node.address, timeout=0.5)
        client.when_available(lambda: client.declare_queue("q"))
        await client.run()

    with pytest.raises(NotAllowedError):
        asyncio.run(start())
