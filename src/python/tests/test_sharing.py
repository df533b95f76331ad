import asyncio
import contextvars
import os
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from conftest import ACK, CONSUME, EMPTY, EXTEND, HANG_UP, SEND, delivery, eventually, problem, stored

from selaras import AsyncSelaras, Fence, ProblemError, Selaras, UnavailableError
from selaras._messages.messages import Outgoing
from selaras._messages.sender import Send
from selaras._support.threads import Flag, run_pooled
from selaras._workers.consumer import Consumer


@pytest.fixture(autouse=True)
def patience(monkeypatch):
    """These tests count calls and connections, so a slow machine must not make the client repeat any."""
    for name in (
        "_transport.transport._ATTEMPT_SECONDS",
        "_transport.transport._UNSHARED_SECONDS",
        "_network.connections._CONNECT_SECONDS",
    ):
        monkeypatch.setattr(f"selaras.{name}", 60)


def send_together(client, bodies, **options):
    """Returns the id or the error of each."""

    async def main():
        return await asyncio.gather(*(client.send("q", body, **options) for body in bodies), return_exceptions=True)

    return asyncio.run(main())


def shared(node):
    return [body for body in node.bodies(SEND) if "messages" in body]


def test_threads_share_calls_and_each_gets_its_own_id(node, client):
    node.on(SEND, stored(pause=0.02))
    with ThreadPoolExecutor(20) as threads:
        assert list(threads.map(lambda n: client.send("q", n), range(200))) == [f"id-{n}" for n in range(200)]
    assert len(node.requests) < 200
    assert node.messages_sent() == list(range(200))


def test_tasks_share_calls_and_few_threads(node, async_client):
    node.on(SEND, stored(pause=0.02))
    assert send_together(async_client, range(1000)) == [f"id-{n}" for n in range(1000)]
    assert len({request.port for request in node.requests}) <= 8
    assert max(len(body["messages"]) for body in shared(node)) <= 100


def test_lost_response_to_a_shared_call_is_repeated_with_its_id(node, async_client):
    lost = []

    def lose_first_shared(body):
        return HANG_UP if "messages" in body and not lost and not lost.append(body) else stored(pause=0.02)(body)

    node.on(SEND, lose_first_shared)
    assert send_together(async_client, range(30)) == [f"id-{n}" for n in range(30)]
    assert node.bodies(SEND).count(lost[0]) == 2


@pytest.mark.parametrize("status", [400, 403, 413, 429])
@pytest.mark.parametrize("refuses_all", [True, False])
def test_refusal_of_one_caller_fails_no_other(node, async_client, status, refuses_all):
    refusal = problem(status, "refused", never_fits=True)

    def answer(body):
        is_among = any(entry["message"] == 17 for entry in body.get("messages", ()))
        return refusal if is_among and refuses_all else stored({17: refusal}, pause=0.02)(body)

    node.on(SEND, answer)
    results = send_together(async_client, range(30))
    assert isinstance(results[17], ProblemError)
    assert results.pop(17).detail == "words about refused"
    assert results == [f"id-{n}" for n in range(30) if n != 17]
    assert shared(node)


def test_refusal_after_a_lost_response_sends_nothing_again(node, async_client):
    def answer(body):
        return HANG_UP if node.bodies(SEND).count(body) == 1 else problem(403, "forbidden")

    node.on(SEND, answer)
    assert all(error.may_have_been_applied for error in send_together(async_client, range(30)))
    assert node.messages_sent() == sorted(2 * list(range(30)))


def test_callers_with_other_tokens_share_no_call(node):
    tenant = contextvars.ContextVar("tenant")
    client = AsyncSelaras(node.address, token=tenant.get)

    async def send(name):
        tenant.set(name)
        await client.send("q", name)

    async def main():
        await asyncio.gather(*(send("ab"[n % 2]) for n in range(60)))

    node.on(SEND, stored(pause=0.02))
    asyncio.run(main())
    for request in node.requests:
        assert {f"Bearer {it['message']}" for it in request.body.get("messages", [request.body])} == {request.token}
    assert shared(node)


def test_fenced_sends_share_no_call(node, async_client):
    node.on(SEND, stored())
    send_together(async_client, range(5), fence=Fence("r", 1))
    assert [body["fence"]["fencing_token"] for body in node.bodies(SEND)] == [1] * 5


def test_silent_call_holds_up_no_later_send(node):
    end = threading.Event()
    node.on(SEND, lambda: end.wait(60) and HANG_UP, stored())
    client = Selaras(node.address, timeout=600)
    with ThreadPoolExecutor() as threads:
        first = threads.submit(client.send, "q", 1)
        eventually(lambda: node.requests)
        assert client.send("q", 2) == "id-2"
        assert not first.done()
        end.set()


def test_sends_in_line_fail_with_those_before_them(node):
    node.on(SEND, HANG_UP)
    sender = Selaras(node.address, timeout=0.2)._sender
    sends = [Send(SEND, Outgoing(n), None) for n in range(5000)]  # all have begun before the first call
    errors = [share.outcome.result(60) for share in list(map(sender.share, sends))]
    assert all(isinstance(error, UnavailableError) for error in errors)
    assert len({id(error) for error in errors}) == 5000
    assert len(set(node.messages_sent())) < 5000


def test_cancelled_send_is_not_repeated(node, async_client):
    async def main():
        task = asyncio.create_task(async_client.send("q", 1))
        await asyncio.to_thread(eventually, lambda: node.requests)
        task.cancel()
        await asyncio.wait([task])
        end.set()
        await asyncio.sleep(0.3)

    end = threading.Event()
    node.on(SEND, lambda: end.wait(60) and HANG_UP)
    asyncio.run(main())
    assert len(node.requests) == 1


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_forked_child_does_not_wait_for_the_threads_of_its_parent(node, async_client):
    node.on(SEND, stored())
    send_together(async_client, range(10))
    if (child := os.fork()) == 0:
        os._exit(asyncio.run(asyncio.wait_for(async_client.send("q", 99), 20)) != "id-99")
    assert os.waitpid(child, 0)[1] == 0


def test_acknowledgements_and_extensions_share_calls_and_only_one_lease_is_lost(node, client, skip_time):
    gone, end, messages = problem(409, "receipt not the latest"), threading.Event(), {}

    def extend(body):
        if "receipt" in body:
            return gone if body["receipt"] == "r3" else {"success": True}
        return {"results": [gone if receipt == "r3" else {"success": True} for receipt in body["receipts"]]}

    node.on(CONSUME, {"messages": [delivery(n) for n in range(20)]}, EMPTY)
    node.on(EXTEND, extend)
    node.on(ACK, lambda: eventually(lambda: not worker._runs) or EMPTY)  # however far apart the handlers end
    worker = client.worker("q", lambda it: messages.update({it.body: it}) or end.wait(60), concurrency=20, lease=600)
    eventually(lambda: len(messages) == 20)
    skip_time(200)
    eventually(lambda: not messages[3].held)
    assert len(node.bodies(EXTEND)[0]["receipts"]) == 20
    assert not any(body.get("receipt") == "r3" for body in node.bodies(EXTEND))
    end.set()
    worker.stop()
    assert sorted(node.receipts(ACK)) == sorted(f"r{n}" for n in range(20) if n != 3)
    assert len(node.bodies(ACK)) < 19


@pytest.mark.parametrize(("deliveries", "polls_on"), [(1, True), (2, False)])
def test_only_the_open_acknowledgement_of_a_repeated_message_holds_up_the_worker(node, client, deliveries, polls_on):
    end = threading.Event()
    node.on(CONSUME, delivery(1, deliveries=deliveries), EMPTY)
    node.on(ACK, lambda: end.wait(60) and {"success": True})
    client.worker("q", id)
    eventually(lambda: len(node.bodies(CONSUME)) > 1 if polls_on else node.bodies("/queue/heartbeat/q"))
    assert (len(node.bodies(CONSUME)) > 1) == polls_on
    end.set()
    eventually(lambda: len(node.bodies(CONSUME)) > 1)


def behind_another_call(client):
    """Makes the sends in its block take the way of a shared call."""
    send = Send(SEND, Outgoing(0), None)
    client._sender.ask_token(send)
    return client._sender._calls_of(send).alone()


def test_after_the_503_of_a_shared_call_an_unavailable_partition_fails_only_its_own_callers(node):
    away = problem(503, "redis unavailable")
    node.on(SEND, lambda body: away if "messages" in body else stored({1: away}, pause=0.02)(body))
    client = AsyncSelaras(node.address, timeout=2)
    send_together(client, range(10))
    assert shared(node)
    results = send_together(client, range(3))
    assert isinstance(results.pop(1), UnavailableError)
    assert results == ["id-0", "id-2"]


def test_interrupted_send_holds_up_no_later_one(node, client, monkeypatch):
    def interrupt(work):
        monkeypatch.setattr("selaras._transport.shared.run_pooled", run_pooled)
        raise KeyboardInterrupt

    node.on(SEND, stored())
    monkeypatch.setattr("selaras._transport.shared.run_pooled", interrupt)
    with behind_another_call(client), pytest.raises(KeyboardInterrupt):
        client.send("q", 1)
    assert client.send("q", 2) == "id-2"


@pytest.mark.usefixtures("real_clock")
def test_wait_for_a_shared_call_has_a_bound(node, monkeypatch):
    monkeypatch.setattr("selaras._transport.shared.run_pooled", id)
    client = Selaras(node.address, timeout=0.05)
    with behind_another_call(client), pytest.raises(UnavailableError) as raised:
        client.send("q", 1)
    assert not raised.value.may_have_been_applied


def test_refused_receipts_hold_up_neither_the_others_nor_each_other(node, client):
    ended, both = [], threading.Barrier(2, action=lambda: ended.append("repeated"))
    results = [problem(429, "busy"), problem(429, "busy"), problem(409, "not the latest"), {"success": True}]
    node.on(ACK, {"results": results}, lambda: (both.wait(20), EMPTY)[1])
    consumer = Consumer(client._transport, "q", "name", 30, None)
    messages = [consumer.message_of(delivery(1, receipt=receipt), 0, print) for receipt in "abcd"]
    consumer.ack(messages, ended.extend, Flag(), Flag())
    assert (ended[:3], sorted(ended[3:])) == (["c", "d", "repeated"], ["a", "b"])
    assert len(node.requests) == 3


def test_shared_call_keeps_the_token_of_its_callers_thread(node):
    local = threading.local()
    local.token = "mine"
    node.on(SEND, HANG_UP, stored())
    client = Selaras(node.address, token=lambda: local.token)
    with behind_another_call(client):
        assert client.send("q", 1) == "id-1"
    assert [request.token for request in node.requests] == ["Bearer mine"] * 2


@pytest.mark.parametrize("before", [[], [HANG_UP]], ids=["at once", "after a lost response"])
def test_refused_token_of_a_shared_call_is_replaced(node, before):
    node.on(SEND, *before, problem(401, "unauthorized"), stored())
    client = Selaras(node.address, token=lambda: "new" if node.requests else "old")
    with behind_another_call(client):
        assert client.send("q", 1) == "id-1"
    assert [request.token for request in node.requests] == ["Bearer old"] * (len(before) + 1) + ["Bearer new"]
    assert len({body["request_id"] for body in node.bodies(SEND)[: len(before) + 2]}) == (1 if before else 2)
