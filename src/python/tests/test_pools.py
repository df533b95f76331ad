import asyncio
import threading
import time

import pytest
from conftest import EMPTY, Backlog, eventually, problem


def backlogs(node, **counts):
    made = {queue: Backlog(queue, count) for queue, count in counts.items()}
    for queue, backlog in made.items():
        node.on(f"/queue/consume/{queue}", backlog)
    return made


class Gate:
    """A handler that runs until the test lets it pass."""

    def __init__(self):
        self.began = []
        self.passes = threading.Semaphore(0)

    def __call__(self, message):
        self.began.append(message.queue)
        assert self.passes.acquire(timeout=60)


@pytest.mark.usefixtures("way")
@pytest.mark.parametrize("kind", ["threads", "asyncio"])
def test_pool_fills_its_slots_and_never_more(node, client, async_client, kind):
    running, peaks = [], []

    def handle(message):
        running.append(message)
        peaks.append(len(running))
        eventually(lambda: 3 in peaks)
        time.sleep(0.005)
        running.remove(message)

    async def main():
        async with async_client:
            pool = (client if kind == "threads" else async_client).pool(concurrency=3)
            for queue in "abcde":
                pool.worker(queue, handle if kind == "threads" else lambda it: asyncio.to_thread(handle, it))
            await asyncio.to_thread(eventually, lambda: len(peaks) == 30)

    backlogs(node, a=10, b=10, c=10, d=0, e=0)
    asyncio.run(main())
    assert max(peaks) == 3


@pytest.mark.usefixtures("way")
def test_messages_are_taken_only_for_free_slots_and_a_queue_keeps_its_own_limit(node, client):
    queues, gate, pool = backlogs(node, a=5, b=0), Gate(), client.pool(concurrency=3)
    pool.worker("a", gate, concurrency=1)
    pool.worker("b", gate)
    eventually(lambda: gate.began == ["a"])
    gate.passes.release()
    eventually(lambda: gate.began == ["a", "a"])
    queues["b"].add(5)
    eventually(lambda: len(gate.began) == 4)
    assert [len(it.ready) for it in queues.values()] == [3, 3]
    gate.passes.release(20)


@pytest.mark.usefixtures("way")
def test_urgent_queue_gets_the_next_free_slot(node, client):
    backlogs(node, bulk=9, urgent=2)
    gate, pool = Gate(), client.pool(concurrency=1)
    pool.worker("bulk", gate)
    eventually(lambda: gate.began)
    pool.worker("urgent", gate, priority=1)
    gate.passes.release(20)
    eventually(lambda: len(gate.began) > 3)
    assert gate.began[:4] == ["bulk", "urgent", "urgent", "bulk"]


@pytest.mark.usefixtures("way")
def test_forbidden_missing_or_inactive_queue_holds_up_no_other(node, client):
    backlogs(node, good=20)
    bad = {"a": problem(403, "no right"), "b": problem(404, "not found"), "c": {**EMPTY, "standby": "inactive"}}
    handled, pool = [], client.pool(concurrency=2)
    for queue, answer in bad.items():
        node.on(f"/queue/consume/{queue}", answer)
    workers = [pool.worker(queue, handled.append, priority=1) for queue in bad]
    pool.worker("good", handled.append)
    eventually(lambda: len(handled) == 20)
    backlogs(node, a=1)
    eventually(lambda: len(handled) == 21)
    assert all(it.running for it in workers)


@pytest.mark.usefixtures("way")
def test_stopped_worker_leaves_its_pool_and_close_stops_the_rest(node, client):
    queues, handled, pool = backlogs(node, a=1, b=1), [], client.pool(concurrency=2)
    first, second = (pool.worker(queue, lambda message: handled.append(message.queue)) for queue in "ab")
    eventually(lambda: len(handled) == 2)
    assert first.stop()
    for backlog in queues.values():
        backlog.add(1)
    eventually(lambda: len(handled) == 3)
    assert pool.close()
    assert (handled[2:], second.running) == (["b"], False)
    with pytest.raises(ValueError, match="closed"):
        pool.worker("a", id)


def test_token_that_expires_ends_no_worker_of_a_busy_pool(node, client, caplog):
    backlogs(node, busy=1, idle=0)
    gate, pool = Gate(), client.pool(concurrency=1)
    workers = [pool.worker(queue, gate) for queue in ("busy", "idle")]
    eventually(lambda: gate.began)
    node.on("/queue/consume/idle", problem(401, "unauthorized"))
    gate.passes.release()
    eventually(lambda: "'idle' cannot consume" in caplog.text)
    assert all(it.running for it in workers)


def test_abandoned_handler_keeps_its_slot(node, client, monkeypatch):
    monkeypatch.setattr("selaras._workers.worker._ABORT_SECONDS", 0.2)
    queues, gate, pool = backlogs(node, a=1, b=1), Gate(), client.pool(concurrency=1)
    worker = pool.worker("a", gate)
    eventually(lambda: gate.began)
    pool.worker("b", gate)
    assert not worker.stop(grace=0)
    eventually(lambda: not worker.running)
    time.sleep(0.2)
    assert queues["b"].ready
    gate.passes.release(2)
    eventually(lambda: gate.began == ["a", "b"])


def test_grant_names_the_terms_of_each_queue(node, client):
    node.holds_grants = True
    pool = client.pool(concurrency=8)
    pool.worker("a", id, priority=2, weight=3, concurrency=2, lease=5, selector="x = 1")
    eventually(lambda: node.subscriptions)
    [grant] = node.subscriptions[0].notes[0]["credit"]
    [entry] = grant["queues"]
    terms = {"queue": "a", "priority": 2, "weight": 3, "visibility_ms": 5000, "selector": "x = 1"}
    assert (grant["max"], grant["wait_ms"], entry) == (2, 30_000, terms | {"consumer": entry["consumer"]})


@pytest.mark.parametrize(
    "mistake",
    [
        lambda client: client.pool(concurrency=0),
        lambda client: client.pool(concurrency=2).worker("q", id, weight=0),
        lambda client: client.pool(concurrency=2).worker("q", id, priority=1001),
        lambda client: client.pool(concurrency=2).worker("q", id, selector="\ud800"),
        lambda client: client.pool(concurrency=2).worker("q", asyncio.sleep),
        lambda client: [pool.worker("q", id) for pool in [client.pool(concurrency=2)] * 2],
    ],
)
def test_mistake_is_refused_at_once(client, mistake):
    with pytest.raises((TypeError, ValueError)):
        mistake(client)


def test_full_pool_tells_the_node_its_size_and_a_new_queue(node, client):
    def descriptions():
        grants = [grant for it in node.subscriptions for note in list(it.notes) for grant in note.get("credit", ())]
        return [(it["concurrency"], it.get("limits"), it["wait_ms"]) for it in grants if "queues" in it]

    gate, pool = Gate(), client.pool(concurrency=1)
    backlogs(node, first=1, late=1)
    pool.worker("first", gate)
    eventually(lambda: gate.began == ["first"])
    pool.worker("late", gate)
    eventually(lambda: (1, {"first": 0, "late": 0}, 0) in descriptions())
    gate.passes.release(2)
    eventually(lambda: gate.began == ["first", "late"])


def test_queue_that_rejoins_a_full_pool_is_named_once(node, client):
    def weights():
        grants = [grant for it in node.subscriptions for note in list(it.notes) for grant in note.get("credit", ())]
        return [[entry.get("weight") for entry in it["queues"]] for it in grants if "queues" in it][-1]

    def rejoin(message):
        first.stop(grace=60)
        pool.worker("q", id, weight=2)
        gate(message)

    gate, pool, backlog = Gate(), client.pool(concurrency=1), backlogs(node, q=0)["q"]
    first = pool.worker("q", rejoin)
    backlog.add(1)
    eventually(lambda: gate.began and 2 in weights())
    named = weights()
    gate.passes.release()
    assert named == [2]


def test_pool_has_a_limit_of_queues(client, monkeypatch):
    monkeypatch.setattr("selaras._workers.pool.QUEUES_MAX", 1)
    pool = client.pool(concurrency=1)
    pool.worker("a", id)
    with pytest.raises(ValueError, match="limited to 1 queues"):
        pool.worker("b", id)
