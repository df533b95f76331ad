"""A stand-in for a node, whose answers a test chooses. ClientCasesIT has the cases with a real cluster."""

import inspect
import itertools
import json
import threading
import time
from contextlib import closing, contextmanager
from dataclasses import dataclass
from functools import partial
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs

import pytest
from clock import Clock
from command import Command
from stand_in_link import DECLINE, HANG_UP, Link, receive_over_http

from selaras import AsyncSelaras, Selaras

CLOCK = Clock()
GRANT = {"success": True, "lock_id": "L", "fencing_token": 5}
SEND, CONSUME, ACK, NACK, EXTEND = (f"/queue/{verb}/q" for verb in ("produce", "consume", "ack", "nack", "extend"))
EMPTY = {"success": True, "message": None}


def delivery(number, **members):
    return {"message": number, "message_id": f"m{number}", "receipt": f"r{number}", "deliveries": 1, **members}


def stored(refusals=(), pause=0):
    """Returns an answer that names each message by its body, unless it has a refusal for that."""

    def result(entry):
        return dict(refusals).get(entry["message"]) or {"success": True, "message_id": f"id-{entry['message']}"}

    def answer(body):
        time.sleep(pause)
        return {"results": [result(entry) for entry in body["messages"]]} if "messages" in body else result(body)

    return answer


def problem(status, title, **members):
    return {"success": False, "status": status, "title": title, "detail": f"words about {title}", **members}


def one_per_receipt(body):
    fields = {name: value for name, value in body.items() if name != "receipts"}
    return [{"receipt": it, **fields} for it in body.get("receipts", ())] or [body]


def eventually(condition):
    end = time.monotonic() + 20
    while not condition():
        assert time.monotonic() < end
        time.sleep(0.01)


def late(answer, seconds):
    def wait():
        end = CLOCK.now() + seconds
        eventually(lambda: CLOCK.now() >= end)
        return answer

    return wait


class Backlog:
    """Answers consume calls with as many of its messages as they ask for."""

    def __init__(self, queue, count=0):
        self._queue = queue
        self._numbers = itertools.count()
        self._mutex = threading.Lock()
        self.ready = []
        self.add(count)

    def add(self, count):
        with self._mutex:
            self.ready += [delivery(f"{self._queue}{next(self._numbers)}") for _ in range(count)]

    def take(self, most):
        with self._mutex:
            taken, self.ready = self.ready[:most], self.ready[most:]
        return {"messages": taken}


@dataclass
class Request:
    path: str
    body: dict
    token: str
    port: int
    is_on_link: bool


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def ask(self, method, path, body, token, is_on_link=False):
        """Returns the status and the text of the response, or HANG_UP."""
        request = Request(path, body, token, self.client_address[1], is_on_link)
        answer = self.server.record(method, request)
        if isinstance(answer, Backlog):
            answer = answer.take(int(parse_qs(path.partition("?")[2])["max"][0]))
        elif callable(answer):
            answer = answer(body) if inspect.signature(answer).parameters else answer()
        if answer is HANG_UP or answer is DECLINE:
            return (0, b"") if answer is DECLINE else HANG_UP
        if isinstance(answer, dict):
            return answer.get("status", 200), json.dumps(answer).encode()
        if isinstance(answer, int):
            return answer, b"<html>the page of a gateway</html>"
        # the page of a proxy, or JSON that is written already
        return (502, answer.encode()) if isinstance(answer, str) else (200, answer)

    def upgrade(self):
        self.close_connection = True
        self.server.upgrades += 1
        if (behavior := self.server.on_upgrade()) is None:
            self.server.links.append(Link(self))
            self.server.links[-1].serve()
        elif behavior is not HANG_UP:
            self.send_error(behavior)

    def answer(self):
        if self.path == "/link":
            return self.upgrade()
        length = int(self.headers["Content-Length"] or 0)
        body = json.loads(self.rfile.read(length)) if length else {}  # raises if the client has cut the request off
        ask = partial(self.ask, token=self.headers["Authorization"])
        if self.path == "/receive" and self.path not in self.server.answers:
            answer = receive_over_http(ask, body)
        else:
            answer = ask(self.command, self.path, body)
        if answer is HANG_UP:
            self.close_connection = True
            return
        status, text = answer
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = answer

    def log_message(self, *ignored):
        pass


class StandIn(ThreadingHTTPServer):
    request_queue_size = 200
    tls = None
    takes_carried_credit = lets_grants_stand = True
    holds_grants = is_mute = False
    """Whether subscriptions ask no queue for now, and whether they send no notes."""
    connections = upgrades = waited_ms = 0

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.address = f"127.0.0.1:{self.server_port}"
        self.requests = []
        self.withdrawals = []
        """The nacks by poll_id. They are not among the requests, since any stop can cut off a poll and cause one."""
        self.answers = {}
        self.links, self.subscriptions, self.violations = [], [], []
        self.on_upgrade = lambda: None
        """Returns None to accept a link, or else a status or HANG_UP."""
        self._mutex = threading.Lock()

    def on(self, path, *answers):
        """The last answer is repeated. The path may begin with a method, as in "DELETE /cache/k"."""
        self.answers[path] = list(answers)

    def record(self, method, request):
        """Returns the answer, which is chosen before a test can see the request."""
        path = request.path.partition("?")[0]
        with self._mutex:
            answers = self.answers.get(f"{method} {path}") or self.answers.get(path, [{"success": True}])
            if path.startswith("/queue/nack/") and "poll_id" in request.body:
                self.withdrawals.append(request.body)
                return answers[-1]
            answer = answers.pop(0) if len(answers) > 1 else answers[0]
            self.requests.append(request)
            return answer

    def bodies(self, path):
        """Has a body for each message of a shared nack."""
        bodies = [request.body for request in self.requests if request.path.partition("?")[0] == path]
        return [each for body in bodies for each in one_per_receipt(body)] if path == NACK else bodies

    def messages_sent(self):
        return sorted(entry["message"] for body in self.bodies(SEND) for entry in body.get("messages", [body]))

    def receipts(self, path):
        return [receipt for body in self.bodies(path) for receipt in body.get("receipts") or [body["receipt"]]]

    def get_request(self):
        connection, address = super().get_request()
        self.connections += 1
        return self.tls.wrap_socket(connection, server_side=True) if self.tls else connection, address

    def handle_error(self, *ignored):
        pass  # clients hang up on purpose


@contextmanager
def running_node():
    with StandIn() as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()
        assert not server.violations


@pytest.fixture
def node():
    with running_node() as server:
        yield server


@pytest.fixture(params=["subscription", "no-websocket"])
def way(request, node):
    """Runs a test for each way in which workers can receive."""
    if request.param == "no-websocket":
        node.on_upgrade = lambda: 400
    return request.param


@pytest.fixture(autouse=True)
def skip_time(monkeypatch):
    """Installs the clock. Returns a function that sets it forward, so that a test can use long leases."""
    skipped = []
    monkeypatch.setattr(time, "clock_gettime", lambda clock: CLOCK.now() + sum(skipped))
    return skipped.append


@pytest.fixture
def real_clock(monkeypatch):
    """Is for code that reads the clock once after a real wait, and relies on that time having passed."""
    monkeypatch.setattr(CLOCK, "now", time.monotonic)


@pytest.fixture
def client(node):
    with Selaras(node.address, timeout=20) as made:
        yield made


@pytest.fixture
def command(node, tmp_path):
    with closing(Command(node, tmp_path)) as made:
        yield made


@pytest.fixture
def async_client(node):
    return AsyncSelaras(node.address, timeout=20)
