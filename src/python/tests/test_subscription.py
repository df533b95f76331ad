import json
import os
import threading
from decimal import Decimal

import pytest
from conftest import ACK, CONSUME, EXTEND, NACK, Backlog, delivery, eventually, late, problem, running_node
from stand_in_link import DECLINE, HANG_UP

from selaras import Selaras
from selaras._delivery.grants import parse_results
from selaras._errors import SelarasError
from selaras._network.responses import Push


def own_threads():
    return {it for it in threading.enumerate() if it.name.startswith("selaras-")}


def grants(subscription):
    return [grant for note in list(subscription.notes) for grant in note.get("credit", ())]


def test_idle_workers_share_one_subscription_and_have_no_threads(node, client, monkeypatch):
    monkeypatch.setattr("selaras._workers.handling._IDLE_SECONDS", 0.05)
    monkeypatch.setattr("selaras._support.threads._IDLE_SECONDS", 0.05)
    before, handled = own_threads(), []
    for n in range(40):
        node.on(f"/queue/consume/q{n}", Backlog(n, 1))
        client.worker(f"q{n}", handled.append)
    eventually(lambda: len(handled) == 40)
    node.holds_grants = True
    eventually(lambda: sorted(it.name for it in own_threads() - before) == ["selaras-link", "selaras-workers"])
    assert sum(not it.is_over for it in node.subscriptions) == 1
    client.close()
    eventually(lambda: not own_threads() - before)


@pytest.mark.parametrize("is_taken", [True, False])
def test_acknowledgement_carries_the_next_grant_and_a_note_repeats_it(node, client, is_taken):
    node.takes_carried_credit = is_taken
    node.on(CONSUME, Backlog("q", 3))
    client.worker("q", id)
    eventually(lambda: len(node.bodies(ACK)) == 3)
    credit = node.bodies(ACK)[0]["credit"]
    assert (credit["subscription"], credit["max"], "queues" in credit) == (node.subscriptions[0].name, 1, False)


@pytest.mark.parametrize("stands", [True, False])
def test_only_a_freed_slot_adds_credit(node, client, stands):
    node.lets_grants_stand, ends, seen = stands, threading.Semaphore(0), []
    node.on(CONSUME, Backlog("q", 10))
    client.worker("q", lambda message: seen.append(message.id) or ends.acquire(timeout=20), concurrency=3)
    for count in (3, 4, 5, 6):
        eventually(lambda count=count: len(seen) == count)
        late(None, 0.1)()
        assert len(seen) == count
        ends.release()
    eventually(lambda: len(seen) == 7)
    totals = [(it["number"], it["max"]) for it in grants(node.subscriptions[0])]
    assert totals == [(1, 3), *((2, n) if stands else (n + 1, 1) for n in (1, 2, 3, 4))]
    assert "standing" not in grants(node.subscriptions[0])[0]
    ends.release(10)


def test_broken_standing_grant_is_withdrawn_without_its_running_messages(node, client):
    end = threading.Event()
    node.on(CONSUME, {"messages": []}, {"messages": [delivery(1)]}, {"messages": [delivery(2)]}, HANG_UP, {})
    client.worker("q", lambda message: end.wait(20), concurrency=3)
    eventually(lambda: node.withdrawals)
    assert node.withdrawals[0]["from_lease"] == 2
    end.set()


def test_only_handler_waits_for_a_slow_acknowledgement_although_its_message_has_come(node, client):
    answered, seen = [], []
    node.on(CONSUME, Backlog("q", 2))
    node.on(ACK, lambda: late(None, 1.3)() or answered.append(1) or {"success": True}, {"success": True})
    client.worker("q", lambda message: seen.append(len(answered)))
    eventually(lambda: len(seen) == 2)
    assert seen == [0, 1]


@pytest.mark.parametrize("waited_ms", [25_000, 0])
def test_lease_counts_from_the_end_of_the_wait(node, client, skip_time, waited_ms):
    node.holds_grants, node.waited_ms, extended = True, waited_ms, []
    node.on(CONSUME, Backlog("q", 1))
    client.worker("q", lambda message: extended.append(bool(node.bodies(EXTEND))), lease=45)
    eventually(lambda: node.subscriptions)
    skip_time(25)
    node.holds_grants = False
    eventually(lambda: extended)
    assert extended == [not waited_ms]


def test_silent_subscription_is_withdrawn_before_the_next_grant(node, client, monkeypatch):
    monkeypatch.setattr("selaras._delivery.subscription._TICK_SECONDS", 0.05)
    node.is_mute, seen = True, []
    node.on(CONSUME, delivery(1), lambda: delivery(len(node.withdrawals)))
    client.worker("q", lambda message: seen.append(message.body))
    eventually(lambda: node.withdrawals)
    node.is_mute = False
    eventually(lambda: seen)
    assert node.withdrawals[0]["poll_id"] == grants(node.subscriptions[0])[0]["poll_id"]
    assert seen[0] > 0


def test_large_message_delays_no_other_pool_and_is_a_sign_of_life(node, client, monkeypatch):
    monkeypatch.setattr("selaras._delivery.subscription._TICK_SECONDS", 0.2)
    node.holds_grants, seen, has_begun, may_end = True, [], threading.Event(), threading.Event()
    large, small = Backlog("q"), Backlog("small")
    large.ready.append(delivery(1, message="x" * 100_000))
    node.on(CONSUME, large)
    node.on("/queue/consume/small", small)
    for queue in ("q", "small"):
        client.worker(queue, lambda message: seen.append(len(message.body)))
    eventually(lambda: node.subscriptions)
    node.links[0].before_last_part = lambda: has_begun.is_set() or has_begun.set() or may_end.wait(20)
    node.holds_grants = False
    assert has_begun.wait(20)
    small.ready.append(delivery(2, message="y" * 40_000))
    eventually(lambda: seen)
    node.is_mute, notes = True, node.subscriptions[0].notes
    beats = notes.count({})
    eventually(lambda: notes.count({}) > beats + 7)
    node.is_mute = False
    may_end.set()
    eventually(lambda: len(seen) == 2)
    assert (seen, node.withdrawals) == ([40_000, 100_000], [])


def test_subscription_that_the_node_ends_is_opened_again_without_a_withdrawal(node, client, caplog):
    node.holds_grants = True
    node.on(CONSUME, Backlog("q"))
    client.worker("q", id)
    eventually(lambda: node.subscriptions)
    node.subscriptions[0].end()
    eventually(lambda: len(node.subscriptions) == 2)
    assert (node.withdrawals, caplog.text) == ([], "")


def test_503_withdraws_and_pauses_only_its_queue(node, client, monkeypatch):
    monkeypatch.setattr("selaras._delivery.receiver.backoff", lambda _: 3600)
    node.on("/queue/consume/a", problem(503, "redis unavailable"), Backlog("a", 1))
    node.on("/queue/consume/b", Backlog("b", 1))
    pool, handled = client.pool(concurrency=2), []
    for queue in "ab":
        pool.worker(queue, handled.append)
    eventually(lambda: len(handled) == 2)
    assert (len(node.withdrawals), node.links[0].cancels) == (1, [])


def test_503_of_a_queue_moves_the_subscription_to_another_node(node):
    with running_node() as other, Selaras([node.address, other.address], timeout=20) as client:
        client._transport._usual = 0
        node.on(CONSUME, problem(503, "redis unavailable"))
        other.on(CONSUME, Backlog("q", 1))
        client.worker("q", id)
        eventually(lambda: other.bodies(ACK) and node.subscriptions[0].is_over)


@pytest.mark.parametrize(
    ("refusal", "text"),
    [
        (404, "status 404, but not from Selaras; workers need this route"),
        (405, "status 405, but not from Selaras; workers need this route"),
        (403, "status 403, but not from Selaras\n"),
        (problem(404, "not found"), "404 not found: words about not found; workers need this route"),
        (problem(400, "bad request"), "400 bad request: words about bad request\n"),
    ],
)
def test_refused_route_is_logged_once_and_tried_again(node, client, caplog, way, refusal, text):
    node.on("/receive", refusal)
    node.on(CONSUME, Backlog("q", 1))
    client.worker("q", id)
    eventually(lambda: len(node.bodies("/receive")) > 2)
    assert not node.bodies(CONSUME)
    del node.answers["/receive"]
    eventually(lambda: node.bodies(ACK))
    assert caplog.text.count("cannot consume") == 1
    assert f"POST /receive has failed at http://{node.address}: {text}" in caplog.text
    assert way == "subscription" or not node.withdrawals


@pytest.mark.usefixtures("way")
@pytest.mark.parametrize("status", [401, 403])
def test_refused_token_stops_a_new_worker_and_is_logged_by_a_running_one(node, caplog, status):
    with Selaras(node.address, token="t") as client:
        node.on("/receive", problem(status, "no entry"))
        new = client.worker("q", id)
        eventually(lambda: not new.running)
        del node.answers["/receive"]
        node.on(CONSUME, Backlog("q", 1))
        running = client.worker("q", id)
        eventually(lambda: node.bodies(ACK))
        node.on("/receive", problem(status, "revoked"))
        for link in node.links:
            link.hang_up()
        eventually(lambda: f"keeps trying: {status} revoked: words about revoked" in caplog.text)
        assert (new.failure.status, running.running) == (status, True)


def test_refusal_that_ends_an_open_subscription_stops_no_worker(node, client):
    node.holds_grants = True
    node.on(CONSUME, Backlog("q"))
    worker = client.worker("q", id)
    eventually(lambda: node.subscriptions and node.subscriptions[0].notes.count({}) > 1)
    node.subscriptions[0].refuse(problem(403, "no permission for another queue"))
    eventually(lambda: len(node.subscriptions) == 2)
    assert (worker.running, len(node.withdrawals)) == (True, 1)


@pytest.mark.parametrize(("answer", "links"), [(DECLINE, 1), (problem(401, "token of the gateway has expired"), 2)])
def test_subscription_that_a_link_does_not_take_is_tried_again(node, client, answer, links):
    node.on("/receive", lambda: node.answers.pop("/receive") and answer)
    node.on(CONSUME, Backlog("q", 1))
    client.worker("q", id)
    eventually(lambda: node.bodies(ACK))
    assert len(node.links) == links


def test_expired_token_is_replaced_by_a_new_subscription(node):
    tokens = ["old"]
    node.on(CONSUME, Backlog("q"))
    with Selaras(node.address, token=lambda: tokens[-1]) as client:
        client.worker("q", id)
        eventually(lambda: len(node.bodies(CONSUME)) > 1)
        node.on(CONSUME, lambda: delivery(1) if node.subscriptions[0].is_over else problem(401, "unauthorized"))
        tokens.append("new")
        eventually(lambda: node.bodies(ACK))
    assert {it.token for it in node.requests[-3:]} == {"Bearer new"}


def test_message_that_arrives_during_a_stop_goes_back_untried(node, client):
    node.holds_grants = True
    node.on(CONSUME, Backlog("q", 1))
    worker = client.worker("q", lambda message: 1 / 0)
    eventually(lambda: node.subscriptions)
    assert worker.stop()
    eventually(lambda: node.bodies(NACK))
    assert node.bodies(NACK)[0]["untried"]


def test_messages_have_the_same_fields_in_every_way(node, client, way):
    plain = {"text": "1", "yes": True, "long": 2**62 + 1, "double": 1.0}
    typed = {"int": -3, "float": 0.1, "double": "-Infinity", "number": "1.50", "binary": "AQI="}
    properties = plain | {f"a {kind}": {"type": kind, "value": value} for kind, value in typed.items()}
    fields = {"key": "ké", "name": "n", "priority": 0, "traceparent": "parent", "tracestate": "a=b", "job_id": "j"}
    full = delivery(2, message={"a": [2**70]}, expires_at=2**41 + 2**31, properties=properties, checkpoint=0, **fields)
    seen = []
    node.on(CONSUME, {"messages": [delivery(1, message=None), full]}, Backlog("q"))
    client.batch_worker("q", seen.extend)
    eventually(lambda: len(seen) == 2)
    names = ("body", "id", "deliveries", "expires_at_ms", "last_checkpoint", *fields)
    assert [[getattr(it, name) for name in names] for it in seen] == [
        [None, "m1", 1, None, None, None, None, 4, None, None, None],
        [{"a": [2**70]}, "m2", 1, 2**41 + 2**31, 0, *fields.values()],
    ]
    decoded = zip(typed, (-3, 0.1, float("-inf"), Decimal("1.50"), b"\1\2"), strict=True)
    assert repr([it.properties for it in seen]) == repr([{}, plain | {f"a {kind}": it for kind, it in decoded}])


def test_consume_call_of_an_application_gets_the_body_of_http(node, client):
    labelled = delivery(1, properties={"a": {"type": "string", "value": "b", "label": "c"}})
    node.on(CONSUME, labelled)
    assert client.call("POST", CONSUME) == labelled


def test_each_response_gets_its_own_pushes_even_after_a_refused_or_unreadable_one():
    contents = [b"1", b"[" * 500_000 + b"]" * 500_000, b"3", b"4"]
    pushes = [Push({"receipt": "r"}, it) for it in contents]
    responses = [{"status": status, "pushed": count, "body": {}} for status, count in ((500, 1), (200, 1), (200, 2))]
    text = json.dumps({"results": [{"responses": responses}]}).encode()
    refused, deep, other = (it["body"] for it in parse_results(text, pushes)[0]["responses"])
    assert (refused, [it["message"] for it in other["messages"]]) == ({}, [3, 4])
    assert isinstance(deep, SelarasError)
    assert parse_results(text, pushes[:-1]) is parse_results(text, pushes * 2) is None


def test_unreadable_message_spares_the_others_of_its_http_response():
    responses = [{"queue": "a", "body": {"message": "DEEP"}}, {"queue": "b", "body": {"message": ['"]}\\', {}]}}]
    text = json.dumps({"results": [{"responses": responses}]}).replace('"DEEP"', "[" * 500_000 + "]" * 500_000)
    deep, other = parse_results(text.encode())[0]["responses"]
    assert isinstance(deep["body"], SelarasError)
    assert other == responses[1]


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_forked_child_fills_its_own_pool(node, client):
    for queue in "ab":
        node.on(f"/queue/consume/{queue}", Backlog(queue, 1))
    pool = client.pool(concurrency=1)
    worker = pool.worker("a", id)
    eventually(lambda: node.bodies("/queue/ack/a"))
    if (child := os.fork()) == 0:
        try:
            handled = threading.Event()
            pool.worker("b", lambda message: handled.set())
            is_fine = handled.wait(20) and not worker.running
            client.close()
            os._exit(not is_fine)
        finally:
            os._exit(2)
    assert os.waitpid(child, 0)[1] == 0
    node.answers["/queue/consume/a"][0].add(1)
    eventually(lambda: len(node.bodies("/queue/ack/a")) == 2)


def test_notes_are_split_by_size(node, client):
    node.holds_grants = True
    all_added = threading.Event()
    client._receiver().loop.post(all_added.wait)
    for number in range(4):
        client.worker(f"q{number}", id, selector=f"a = '{'x' * 50_000}'")
    all_added.set()

    def grants_per_note():
        return [len(note.get("credit", ())) for it in node.subscriptions for note in it.notes]

    eventually(lambda: sum(grants_per_note()) >= 4)
    assert max(grants_per_note()) == 2
