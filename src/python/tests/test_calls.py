import asyncio
import os
import pickle
from datetime import timedelta
from decimal import Decimal

import pytest
from conftest import GRANT, HANG_UP, SEND, problem

from selaras import LockLostError, NotAllowedError, PartlySentError, ProblemError, Selaras, UnavailableError
from selaras.testing import FakeMessage

STORED = {"success": True, "message_id": "m"}


def ids(node):
    return [body["request_id"] for body in node.bodies(SEND)]


def test_unknown_outcome_is_repeated_with_the_same_id(node, client):
    node.on(SEND, HANG_UP, "<html>a proxy</html>", problem(503, "no quorum"), problem(429, "too many calls"), STORED)
    assert client.send("q", 1) == "m"
    assert len(ids(node)) == 5
    assert len(set(ids(node))) == 1


def test_refusal_for_room_is_repeated_with_the_next_id(node, client):
    node.on(SEND, problem(429, "queue full"), STORED)
    client.send("q", 1)
    first, second = ids(node)
    assert (first[-2:], second) == ("~1", first[:-1] + "2")


def test_unavailable_has_the_words_of_the_node(node):
    node.on(SEND, problem(503, "redis unavailable", may_have_been_applied=False))
    with pytest.raises(UnavailableError, match="words about redis unavailable") as raised:
        Selaras(node.address, timeout=1).send("q", 1)
    assert pickle.loads(pickle.dumps(raised.value)).title == "redis unavailable"


def test_internal_error_is_repeated_once(node, client):
    node.on(SEND, problem(500, "internal error"))
    with pytest.raises(ProblemError):
        client.send("q", 1)
    assert len(ids(node)) == 2


def test_expired_token_after_a_lost_response_leaves_the_outcome_open(node):
    node.on(SEND, HANG_UP, problem(401, "unauthorized"))
    with pytest.raises(NotAllowedError) as raised:
        Selaras(node.address, token=iter(["a\n", "b"]).__next__).send("q", 1)
    assert raised.value.may_have_been_applied
    assert [request.token for request in node.requests] == ["Bearer a", "Bearer b"]


def test_options_have_the_units_and_types_of_the_api(node, client):
    node.on(SEND, STORED)
    client.send("q", None, delay=timedelta(minutes=1), ttl=0.0001, properties={"b": b"\1\2", "d": Decimal("1.50")})
    assert node.bodies(SEND)[0] == {
        "message": None,
        "delay_ms": 60000,
        "ttl_ms": 1,
        "properties": {"b": {"type": "binary", "value": "AQI="}, "d": {"type": "number", "value": "1.50"}},
        "request_id": ids(node)[0],
    }


@pytest.mark.parametrize(
    "mistake",
    [
        lambda client: client.send("q", float("nan")),
        lambda client: client.send("q", 1, countdown=5),
        lambda client: client.send("q", 1, delay=-1),
        lambda client: client.send("", 1),
        lambda client: client.send_all("q", "text"),
        lambda client: client.send_all("q", [1] * 200 + [object()]),
        lambda client: client.acquire("r", lease=0),
        lambda client: client.acquire("r", count=2),
        lambda client: client.cache.compare_and_set("k", 1, None),
        lambda client: client.worker("q", print, concurrency=0),
        lambda client: client.batch_worker("q", print, size=101),
        lambda client: client.worker("q", print, size=2),
        lambda client: client.worker("q", print, priority=1),
        lambda client: client.reply(FakeMessage("no address"), 1),
        lambda client: Selaras("redis://somewhere"),
    ],
)
def test_mistake_is_refused_before_any_call(node, client, mistake):
    with pytest.raises((TypeError, ValueError)):
        mistake(client)
    assert not node.requests


def test_batch_that_fails_halfway_says_what_is_stored(node, client):
    node.on(SEND, {"success": True, "results": [STORED] * 100}, problem(413, "too large"))
    with pytest.raises(PartlySentError, match="100 of 250") as raised:
        client.send_all("q", range(250))
    assert [getattr(result, "status", result) for result in raised.value.results[99::51]] == ["m", 413, None]


def test_wrong_base_path_is_no_missing_key(node, client):
    node.on("/cache/k", problem(404, "not found", detail="no such path"))
    for call in (client.cache.get, client.cache.delete):
        with pytest.raises(ProblemError):
            call("k")


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_forked_child_shares_no_connection_series_or_lock(node, client):
    node.on(SEND, STORED)
    node.on("/lock", GRANT)
    with client.lock("r") as lock:
        if (child := os.fork()) == 0:
            try:
                client.send("q", "child")
                with pytest.raises(LockLostError, match="forked"):
                    lock.release()
                os._exit(lock.held)
            finally:
                os._exit(2)
        assert os.waitpid(child, 0)[1] == 0
        client.send("q", "parent")
        assert lock.held
        assert not node.bodies("/unlock")
    acquired, of_child, of_parent, _ = node.requests
    assert acquired.port == of_parent.port != of_child.port
    assert len({request_id.split("~")[1] for request_id in ids(node)}) == 2


def test_failure_of_the_token_function_is_tried_again(node):
    node.on(SEND, STORED)
    divisors = iter([0, 1])
    assert Selaras(node.address, token=lambda: str(1 / next(divisors))).send("q", 1) == "m"


def test_id_is_not_repeated_after_the_cluster_may_have_forgotten_it(node, monkeypatch):
    monkeypatch.setattr("selaras._transport.transport._REPEAT_MAX_SECONDS", 0)
    node.on(SEND, HANG_UP, STORED)
    with pytest.raises(UnavailableError):
        Selaras(node.address, timeout=3600).send("q", 1)


def test_full_queue_holds_up_no_other_call_of_asyncio(node, async_client):
    async def main():
        sends = [asyncio.create_task(async_client.send("q", 1)) for _ in range(70)]
        await asyncio.sleep(0)
        await async_client.call("GET", "/status")
        assert not any(send.done() for send in sends)

    node.on(SEND, problem(429, "queue full"))
    asyncio.run(main())


@pytest.mark.parametrize(
    ("properties", "path", "copied"),
    [
        ({"replyTo": "a", "correlationId": 7}, "/queue/produce/a", {"correlationId": 7}),
        ({"JMSReplyTo": "queue://a", "JMSMessageID": "ID:1"}, "/queue/produce/a", {"JMSCorrelationID": "ID:1"}),
        (
            {"JMSReplyTo": "topic://a", "JMSMessageID": "ID:1", "JMSCorrelationID": b"\1"},
            "/topic/publish/a",
            {"JMSCorrelationID": {"type": "binary", "value": "AQ=="}},
        ),
    ],
)
def test_reply_goes_to_the_address_with_the_id_of_its_request(node, client, properties, path, copied):
    node.on(path, STORED)
    assert client.reply(FakeMessage("ping", properties=properties), "pong", properties={"own": 1}) == "m"
    assert node.bodies(path)[0]["properties"] == {**copied, "own": 1}


def test_reply_to_a_caller_that_has_gone_is_dropped_but_no_other_refusal(node, client, async_client):
    request = FakeMessage("ping", properties={"replyTo": "q"})
    node.on(SEND, problem(404, "not found"))
    assert client.reply(request, "pong") is None
    assert asyncio.run(async_client.reply(request, "pong")) is None
    node.on(SEND, problem(403, "no right"))
    with pytest.raises(NotAllowedError, match="words about no right"):
        client.reply(request, "pong")


def test_address_of_jms_is_understood_for_a_temporary_and_else_warned_of(node, client, caplog):
    for path in ("/queue/produce/temporary-queue-1", "/queue/produce/queue%3A%2F%2Fa"):
        node.on(path, STORED)
    assert client.send("queue://temporary-queue-1", 1) == client.send("queue://a", 1) == "m"
    assert ["reply()" in line for line in caplog.messages] == [True]
