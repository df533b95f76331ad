import math
import threading

import pytest
from conftest import EXTEND, NACK, SEND, delivery, eventually, late, problem, running_node, stored

from selaras import Selaras
from selaras._support.threads import Flag, now
from selaras._transport.shared import send_together
from selaras._transport.transport import Call
from selaras._workers.consumer import Consumer


def test_shared_call_that_is_refused_for_overload_is_retried_whole(node, client):
    node.on(SEND, problem(429, "too many messages", overloaded=True), stored())
    call = Call("POST", SEND, {"messages": [{"message": 1}, {"message": 2}]}, is_shared=True)
    outcomes = send_together(client._transport, call, 2, None, Flag())
    assert [it["message_id"] for it in outcomes] == ["id-1", "id-2"]


def test_messages_that_fail_alike_share_a_nack(node, client):
    consumer = Consumer(client._transport, "q", "worker", 60, None)
    messages = [consumer.message_of(delivery(n), now(), None) for n in range(3)]
    for message, error in zip(messages, "aab", strict=True):
        message._nack = {"error": error}
    consumer.nack(messages, Flag(), Flag())
    nacks = [request.body for request in node.requests if request.path == NACK]
    assert {it["error"]: it.get("receipts") or it["receipt"] for it in nacks} == {
        "a": ["r0", "r1"],
        "b": "r2",
    }


def test_without_budget_a_slow_call_stays_at_a_busy_node_and_leaves_a_silent_one(node, monkeypatch):
    end = threading.Event()
    monkeypatch.setattr("selaras._transport.transport._ATTEMPT_SECONDS", 0.2)
    monkeypatch.setattr("selaras._transport.route._OPEN_SECONDS", 60)
    with running_node() as other, Selaras([node.address, other.address], timeout=4) as client:
        transport = client._transport
        transport._usual, transport._preferred._next_refresh, transport._preferred._calls = 0, math.inf, math.inf
        transport._budget.level = lambda moment: "none"
        other.on(SEND, {"message_id": "other"})
        node.on(SEND, late({"message_id": "busy"}, 2.5), lambda: end.wait(60) and {})
        transport._nodes[0].is_serving = lambda path: True
        assert client.send("q", 1) == "busy"
        transport._nodes[0].is_serving = lambda path: False
        assert client.send("q", 1) == "other"
    end.set()


@pytest.mark.parametrize("path", [EXTEND, "/lock/renew"])
def test_slow_renewal_succeeds_after_it_has_moved_on_to_another_node(node, monkeypatch, path):
    end = threading.Event()
    monkeypatch.setattr("selaras._transport.transport._ATTEMPT_SECONDS", 0.5)

    def silent():
        return end.wait(60) and {}

    with running_node() as other, Selaras([node.address, other.address], timeout=10) as client:
        transport = client._transport
        transport._usual, transport._preferred._next_refresh, transport._preferred._calls = 0, math.inf, math.inf
        transport._nodes[0].link("", now() + 20, Flag())
        other.on(path, silent)
        node.on(path, lambda: eventually(lambda: other.bodies(path)) or {"by": "the first attempt"}, silent)
        assert transport.send(Call("POST", path, {}, needs_id=False)) == {"by": "the first attempt"}
        assert not transport._nodes[0].link("", now() + 20, Flag())._calls
    end.set()
