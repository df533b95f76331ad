"""The choice between two nodes, whose message ids name them."""

import pytest
from conftest import CONSUME, EMPTY, HANG_UP, SEND, eventually, late, problem, running_node

from selaras import Selaras
from selaras._transport import preferred


class Cluster:
    def __init__(self, usual, master, client, skip_time):
        self.usual, self.master, self.client, self.skip_time = usual, master, client, skip_time

    def after(self, seconds):
        """Returns the node of a send that follows a refresh."""
        self.skip_time(seconds)
        self.client.call("GET", "/queue/stats/q")
        return self.client.send("q", 1)

    def rounds(self, count, usual, master):
        self.usual.on("/role", {"cpu_percent": usual})
        self.master.on("/role", {"master_epoch": 1, "cpu_percent": master})
        return [self.after(10) for _ in range(count)]


@pytest.fixture
def cluster(node, skip_time, monkeypatch):
    monkeypatch.setattr(preferred, "spawn", lambda name, work: work())
    monkeypatch.setattr(preferred, "_ANSWER_SECONDS", 20)
    with running_node() as master, Selaras([node.address, master.address], token="secret", timeout=60) as client:
        client._transport._usual = 0
        node.on(SEND, {"message_id": "usual"})
        master.on(SEND, {"message_id": "master"})
        master.on("/role", {"master_epoch": 1})
        made = Cluster(node, master, client, skip_time)
        assert made.after(60) == "master"
        yield made


def test_new_client_asks_the_other_nodes_only_when_it_has_work(node, monkeypatch):
    monkeypatch.setattr(preferred, "spawn", lambda name, work: work())
    monkeypatch.setattr(preferred, "_REFRESH_SECONDS", 3600)
    with running_node() as master, Selaras([node.address, master.address], timeout=60) as client:
        client._transport._usual = 0
        node.on(SEND, {"message_id": "usual"})
        master.on(SEND, {"message_id": "master"})
        master.on("/role", {"master_epoch": 1})
        assert {client.send("q", 1) for _ in range(50)} == {"usual"}
        assert not master.requests
        eventually(lambda: client.send("q", 1) == "master")


def test_messages_follow_the_newest_master(cluster):
    cluster.usual.on("/role", {"master_epoch": 2})
    assert cluster.after(10) == "usual"
    assert {it.token for it in cluster.master.requests} == {"Bearer secret"}


@pytest.mark.parametrize("report", [{"role": "leader"}, problem(404, "not found"), "a proxy's page", HANG_UP])
def test_no_node_is_preferred_without_a_report(cluster, report):
    cluster.master.on("/role", report)
    assert cluster.after(10) == "usual"


def test_only_strict_cache_writes_move(cluster):
    cluster.master.on("/cache", {"version": 1})
    cluster.client.cache.set("k", 1)
    cluster.client.call("POST", "/cache", {"key": "plain", "value": 1})
    assert [it["key"] for it in cluster.usual.bodies("/cache")] == ["plain"]


def test_running_worker_moves(node, skip_time):
    with running_node() as other, Selaras([node.address, other.address]) as client:
        for each in (node, other):
            each.on(CONSUME, late(EMPTY, 0.02))
        skip_time(60)
        client.worker("q", print)
        for epoch, master in enumerate((node, other, node), 1):
            master.on("/role", {"master_epoch": epoch})
            master.requests.clear()
            eventually(lambda master=master: skip_time(0.5) or len(master.bodies(CONSUME)) > 1)


@pytest.mark.parametrize("failure", [HANG_UP, problem(503, "redis unavailable"), problem(429, "queue busy")])
def test_failing_node_is_tried_less_and_less(cluster, failure):
    cluster.master.on(SEND, failure)
    cluster.master.requests.clear()
    assert {cluster.after(10) for _ in range(20)} == {"usual"}
    attempts = len({it["request_id"] for it in cluster.master.bodies(SEND)})
    assert 5 <= attempts <= 9  # after rests of 4, 8, 16, 32 and 64 seconds, less their jitter
    cluster.master.on(SEND, {"message_id": "master"})
    assert cluster.after(64) == "master"


def test_flooded_cluster_moves_nothing(cluster):
    cluster.master.on(SEND, problem(429, "too many messages", overloaded=True), {"message_id": "master"})
    assert [cluster.after(0), cluster.after(0)] == ["master", "master"]


def test_saturated_machine_is_left_until_all_are_calm(cluster):
    assert set(cluster.rounds(8, usual=90, master=100)) == {"master"}
    assert cluster.rounds(7, usual=10, master=100)[::6] == ["master", "usual"]
    assert set(cluster.rounds(22, usual=90, master=10)) == {"usual"}
    assert cluster.rounds(21, usual=10, master=10)[::20] == ["usual", "master"]


def test_single_address_is_never_asked_for_its_role(node, client, skip_time, monkeypatch):
    monkeypatch.setattr(preferred, "spawn", lambda name, work: work())
    skip_time(10)
    client.call("GET", "/queue/stats/q")
    assert not node.bodies("/role")
