import asyncio
import gc
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from command import BOUND
from conftest import ACK, CONSUME, GRANT, HANG_UP, SEND, Backlog, eventually, late, running_node, stored
from stand_in_link import DECLINE

from selaras import Selaras, UnavailableError
from selaras._network.frames import FrameReader
from selaras._network.websocket import BINARY, PING, MessageReader, ProtocolError


@pytest.fixture
def patience(monkeypatch):
    """These tests count connections, so a slow machine must not make the client open more."""
    for name in (
        "_network.link_opener._WAIT_SECONDS",
        "_network.link._PONG_TICKS_BEHIND_BALANCER",
        "_network.connections._CONNECT_SECONDS",
    ):
        monkeypatch.setattr(f"selaras.{name}", 60)
    monkeypatch.setattr("selaras._network.link_opener._OPENING_SECONDS_BEHIND_BALANCER", (60,))


def side_by_side(count, work):
    with ThreadPoolExecutor(count) as threads:
        return list(threads.map(work, range(count)))


@pytest.mark.usefixtures("patience")
def test_first_calls_wait_for_one_link_and_the_others_share_one_connection(node, client):
    node.on_upgrade = late(None, 0.2)
    side_by_side(40, lambda n: client.call("POST", f"/queue/produce/q{n}") and client.declare_queue(f"q{n}"))
    assert (node.connections, node.upgrades) == (2, 1)
    assert {(it.path.startswith("/queue/produce/"), it.is_on_link) for it in node.requests} == {
        (True,) * 2,
        (False,) * 2,
    }


@pytest.mark.usefixtures("patience")
@pytest.mark.parametrize("refusal", [400, 200, HANG_UP])
def test_gateway_that_blocks_websocket_gets_a_few_connections(node, client, refusal):
    node.on_upgrade = lambda: refusal
    node.on("/cache", late({}, 0.02))
    side_by_side(40, lambda n: client.call("POST", "/cache", {"key": n}))
    assert len({it.port for it in node.requests}) <= 4


def test_receive_call_that_expects_one_response_never_takes_the_link(node, client):
    client.call("POST", "/cache")
    client.call("POST", "/receive", {"credit": []})
    assert (node.connections, node.upgrades) == (2, 1)


def test_link_is_tried_again_after_a_refusal(node, client, skip_time):
    node.on_upgrade = lambda: 400
    client.call("POST", "/cache")
    node.on_upgrade = lambda: None
    skip_time(2)
    eventually(lambda: client.call("POST", "/cache") and node.requests[-1].is_on_link)


def test_gateway_that_swallows_the_upgrade_fails_no_call(node, monkeypatch):
    monkeypatch.setattr("selaras._network.link_opener._WAIT_SECONDS", 0.1)
    end = threading.Event()
    node.on_upgrade = lambda: end.wait(60) and HANG_UP
    with Selaras([node.address] * 2, timeout=20) as client:
        assert client.call("POST", "/cache")
    end.set()


def test_workers_do_not_wait_while_a_refused_link_is_tried_again(node, client, monkeypatch):
    monkeypatch.setattr("selaras._network.link_opener._WAIT_SECONDS", 60)
    monkeypatch.setattr("selaras._transport.transport._ATTEMPT_SECONDS", 60)
    monkeypatch.setattr("selaras._network.link_opener._OPENING_SECONDS_BEHIND_BALANCER", (60,))
    end, backlog = threading.Event(), Backlog("q")
    node.on_upgrade = lambda: (node.upgrades == 1 or end.wait(60)) and HANG_UP
    node.on(CONSUME, backlog)
    client.worker("q", id)
    eventually(lambda: node.upgrades > 1)
    backlog.add(2)
    eventually(lambda: len(node.bodies(ACK)) >= 2)
    end.set()


def test_declined_and_large_calls_use_http_and_large_replies_arrive_in_parts(node, client):
    node.on("/cache", DECLINE, {})
    node.on("/cache/k", {"value": "é" * 100_000, "version": 1})
    for size in (1, 100_000, 300_000):
        client.call("POST", "/cache", {"value": "x" * size})
    assert client.cache.get("k") == "é" * 100_000
    assert [it.is_on_link for it in node.requests] == [True, False, True, False, True]


def test_silent_link_is_replaced_and_its_call_repeated(node, client, monkeypatch):
    monkeypatch.setattr("selaras._network.link._TICK_SECONDS", 0.1)
    node.on("/lock", GRANT)
    client.call("POST", "/cache")
    node.links[-1].is_silent = True
    client.acquire("r", wait=3600).release()
    eventually(lambda: node.links[0].has_ended)


@pytest.mark.usefixtures("patience")
@pytest.mark.parametrize("has_unread_bytes", [False, True])
def test_thawed_process_opens_a_new_link(node, client, skip_time, has_unread_bytes):
    client.call("POST", "/cache")
    skip_time(30)
    if has_unread_bytes:
        node.links[0]._write(0x8A, b"")
        eventually(lambda: node.links[0].has_ended)
    client.call("POST", "/cache")
    assert node.requests[0].port != node.requests[1].port


@pytest.mark.usefixtures("patience")
def test_call_that_is_too_large_for_a_gateway_is_repeated_over_http(node, client):
    def gateway(body):
        if body["value"] and node.requests[-1].is_on_link:
            node.links[-1]._write(0x88, (1009).to_bytes(2, "big"))
        return {}

    node.on("/cache", gateway)
    for size in (0, 100_000, 100_000, 0):
        client.call("POST", "/cache", {"value": "x" * size})
    assert [it.is_on_link for it in node.requests] == [True, True, False, False, True]


def test_destructor_can_send_while_the_interpreter_shuts_down(node, command):
    node.on(SEND, stored())
    (command.directory / "buffer.py").write_text(
        "import selaras\n"
        "class Buffer:\n"
        "    client = selaras.Selaras(timeout=60)\n"
        "    def __del__(self): self.client.send('q', 2)\n"
        "buffer = Buffer()\n"
        "buffer.client.send('q', 1)\n"
    )
    command.start("buffer")
    assert (command.process.wait(BOUND), node.messages_sent()) == (0, [1, 2])


@pytest.mark.usefixtures("patience")
def test_slow_call_is_cancelled_and_keeps_the_link(node):
    end = threading.Event()
    node.on("/cache", lambda: end.wait(60) and {})
    with Selaras(node.address, timeout=1) as client:
        with pytest.raises(UnavailableError):
            client.call("POST", "/cache")
        eventually(lambda: node.links[0].cancels)
        assert node.connections == 1
    end.set()


def test_node_that_shuts_down_gets_no_new_call_on_its_link(node, client):
    client.call("POST", "/cache")
    node.links[0].is_leaving = True
    for _ in range(2):
        client.call("POST", "/cache")
    assert node.requests[1].port != node.requests[2].port
    eventually(lambda: node.links[0].has_ended)


def test_call_without_a_token_does_not_borrow_that_of_the_link(node):
    with Selaras(node.address, token=iter(["secret", ""]).__next__) as client:
        for _ in range(2):
            client.call("POST", "/cache")
    assert [(it.token, it.is_on_link) for it in node.requests] == [("Bearer secret", True), (None, False)]


def test_link_ends_with_a_client_that_nobody_has_closed():
    with running_node() as node:
        Selaras(node.address).call("POST", "/cache")
        eventually(lambda: gc.collect() is not None and node.links[0].has_ended)


@pytest.mark.usefixtures("patience")
def test_tasks_share_the_link(node, async_client):
    async def main():
        async with async_client:
            await asyncio.gather(*(async_client.send("q", n) for n in range(300)))

    node.on(SEND, stored())
    asyncio.run(main())
    assert node.connections == 1


def test_fragments_of_a_proxy_are_joined_byte_by_byte():
    data, reader = b"\x02\x02ab" + b"\x89\x00" + b"\x80\x7e\x01\x00" + b"c" * 256, MessageReader()
    messages = [message for byte in data for message in reader.read(bytes([byte]))]
    assert messages == [(PING, b""), (BINARY, b"ab" + b"c" * 256)]


@pytest.mark.parametrize(
    "data", [b"\x81\x00", b"\x80\x00", b"\x82\x80", b"\x82\x7f" + b"\x7f" * 8, b"\x82\x02\x05\x00"]
)
def test_invalid_bytes_end_the_link(data):
    with pytest.raises(ProtocolError):
        [FrameReader().read(payload) for _, payload in MessageReader().read(data)]


def test_pushes_are_limited_until_their_note_comes(monkeypatch):
    monkeypatch.setattr("selaras._network.frames.RESPONSE_MAX_BYTES", 25_000)
    reader, push, note = FrameReader(), b"\4\0\0\0\1" + bytes(10_000), b"\x09\0\0\0\1"
    for _ in range(2):
        assert (reader.read(push), reader.read(push), reader.has_begun(1)) == (None, None, True)
        assert (len(reader.read(note).pushes), reader.has_begun(1)) == (2, False)
    with pytest.raises(ProtocolError):
        [reader.read(push) for _ in range(3)]
