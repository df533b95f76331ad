"""The stand-in's side of links and subscriptions. It is written from the manual, and shares no code with the client."""

import base64
import hashlib
import itertools
import json
import re
import socket
import struct
import threading
import time
from contextlib import suppress
from urllib.parse import quote, urlencode

HANG_UP = object()
DECLINE = object()
OPERATIONS = [
    *(f"POST /queue/{verb}/" for verb in ("produce", "consume", "ack", "nack", "extend", "heartbeat")),
    "POST /receive",
    *("POST /lock", "POST /lock/renew", "POST /unlock", "POST /cache", "GET /cache/", "DELETE /cache/", "GET /job//"),
]
PART_BYTES = 30_000
EXTREME = re.compile(rb'(?<="message": )[][\d]{1000,}')
"""A body that Python's JSON cannot read."""


def strings(*values):
    return b"".join(struct.pack(">I", len(it)) + it for it in values)


def push_of(delivery, content):
    def texts(*names):
        return strings(*(delivery.get(it, "").encode() for it in names))

    def typed(value):
        kind = {str: "string", bool: "boolean", int: "long", float: "double"}.get(type(value))
        kind, value = (kind, value) if kind else (value["type"], value["value"])
        return kind.encode(), (value if isinstance(value, str) else json.dumps(value)).encode()

    properties = [strings(name.encode(), *typed(it)) for name, it in delivery.get("properties", {}).items()]
    return b"".join(
        [
            texts("message_id", "receipt") + struct.pack(">I", delivery["deliveries"]) + texts("key"),
            struct.pack(">IQ", delivery.get("priority", 4), delivery.get("expires_at", 0)),
            texts("traceparent", "tracestate") + struct.pack(">I", len(properties)) + b"".join(properties),
            strings(content) + texts("name") + (texts("job_id") if "job_id" in delivery else b""),
        ]
    )


def take_pushes(text, pushes):
    """Moves the messages of a consume response to the list, and returns the rest of it."""
    if b'"receipt"' not in text:
        return text
    extreme, body = EXTREME.search(text), json.loads(EXTREME.sub(b"0", text))
    deliveries = body.get("messages", [body])
    pushes += [push_of(it, extreme[0] if extreme else json.dumps(it["message"]).encode()) for it in deliveries]
    rest = {name: body[name] for name in ("heartbeat_ms", "active", "time_limit_ms") if name in body}
    checkpoints = [{name: it[name] for name in ("receipt", "checkpoint")} for it in deliveries if "checkpoint" in it]
    return json.dumps(rest | ({"checkpoints": checkpoints} if checkpoints else {})).encode()


def in_background(work, *arguments):
    threading.Thread(target=work, args=arguments, name="stand-in", daemon=True).start()


def result_of(ask, grant, queues, is_over, pushes=None):
    """Returns the JSON of a result. It asks each queue as a consume call would, so that tests can script those."""
    began = time.monotonic()
    while True:
        responses, left = [], grant["max"]
        for entry in sorted(queues, key=lambda it: -it.get("priority", 0)):
            if most := min(left, grant.get("limits", {}).get(entry["queue"], left)):
                query = urlencode({"max": most, "poll_id": grant["poll_id"], "consumer": entry["consumer"]})
                answer = ask("POST", f"/queue/consume/{quote(entry['queue'])}?{query}", {})
                if answer is HANG_UP:
                    return HANG_UP
                status, text = answer
                count = text.count(b'"receipt"')
                left -= count
                if count or status != 200 or b'"standby"' in text or len(queues) == 1:
                    head = {"queue": entry["queue"], "status": status}
                    if count and pushes is not None:
                        head["pushed"], text = count, take_pushes(text, pushes)
                    responses.append(b'%b,"body":%b}' % (json.dumps(head)[:-1].encode(), text))
        if responses or is_over() or time.monotonic() > began + grant["wait_ms"] / 1000:
            return b'{"pool":%d,"number":%d,"waited_ms":0,"responses":[%b]}' % (
                grant["pool"],
                grant["number"],
                b",".join(responses),
            )
        time.sleep(0.01)


def receive_over_http(ask, body):
    results, done = [], threading.Event()

    def serve(grant):
        results.append(result_of(ask, grant, grant["queues"], done.is_set))
        done.set()

    threads = [threading.Thread(target=serve, args=(it,), name="stand-in", daemon=True) for it in body["credit"]]
    for step in (threading.Thread.start, threading.Thread.join):
        for thread in threads:
            step(thread)
    return HANG_UP if HANG_UP in results else (200, b'{"results":[%b]}' % b",".join(results))


class Subscription:
    def __init__(self, link, call_id, ask, body):
        self._link, self._id, self._ask = link, call_id, ask
        self._queues, self._numbers, self._ended, self._open, self._sending = {}, {}, set(), set(), []
        self._totals = {}
        self._mutex = threading.Lock()
        self.name = body["subscription"]
        self.is_over = False
        self.notes = []
        self.take(body)

    def take(self, note):
        self.notes.append(note)
        if not note and not self._link.server.is_mute:
            self._link.send(9, self._id, strings(b"{}"))
        for grant in note.get("credit", ()):
            self.grant(grant)
        self._ended.update((it["pool"], it["number"]) for it in note.get("end", ()))

    def grant(self, grant):
        pool = grant["pool"]
        with self._mutex:
            if grant["number"] == self._numbers.get(pool):
                self._totals[pool] = max(self._totals[pool], grant["max"])
            if self.is_over or grant["number"] <= self._numbers.get(pool, 0):
                return
            if pool in self._open:
                self._link.server.violations.append(f"a second open grant: {grant}")
            self._open.add(pool)
            self._numbers[pool], self._totals[pool] = grant["number"], grant["max"]
            self._queues[pool] = grant.get("queues") or self._queues[pool]
        in_background(self._serve, grant)

    def end(self):
        with self._mutex:
            self.is_over = True
        while self._open or self._sending:
            time.sleep(0.01)
        self._link.reply(self._id, 200, b'{"results":[]}')

    def refuse(self, problem):
        self._link.reply(self._id, problem["status"], json.dumps(problem).encode())

    def _serve(self, grant):
        pool, server, spent = grant["pool"], self._link.server, 0

        def is_over():
            return self.is_over or (pool, grant["number"]) in self._ended

        for next_lease in itertools.count(1):
            while (server.holds_grants or spent == self._totals[pool]) and not is_over():
                time.sleep(0.01)
            pushes, rest = [], grant | {"max": self._totals[pool] - spent}
            result = result_of(self._ask, rest, self._queues[pool], is_over, pushes)
            if not (pushes and grant.get("standing") and server.lets_grants_stand) or is_over():
                break
            spent += len(pushes)
            self._send(b'{"next_lease":%d,%b' % (next_lease, result[1:]), pushes)
        with self._mutex:
            self._sending.append(pool)
            self._open.discard(pool)
        self._send(result, pushes)
        self._sending.remove(pool)

    def _send(self, result, pushes):
        server = self._link.server
        if result is HANG_UP:
            self._link.hang_up()
        elif not server.is_mute:
            result = result.replace(b'"waited_ms":0', b'"waited_ms":%d' % server.waited_ms, 1)
            self._link.send(9, self._id, strings(b'{"results":[%b]}' % result), pushes)


class Link:
    def __init__(self, handler):
        self._handler = handler
        self._mutex, self._turn = threading.Lock(), threading.Lock()
        self._subscriptions = {}
        self._interleaving, self._part_ids = set(), itertools.count(-1, -1)
        self.server = handler.server
        self.is_silent = self.is_leaving = self.has_ended = False
        self.cancels = []
        self.before_last_part = lambda: None

    def serve(self):
        handler = self._handler
        digest = hashlib.sha1(f"{handler.headers['Sec-WebSocket-Key']}258EAFA5-E914-47DA-95CA-C5AB0DC85B11".encode())
        handler.send_response(101)
        handler.send_header("Sec-WebSocket-Accept", base64.b64encode(digest.digest()).decode())
        handler.send_header("Sec-WebSocket-Protocol", "selaras.v1")
        handler.end_headers()
        operations = [it.encode() for it in OPERATIONS]
        self.send(1, 0, struct.pack(">I", len(operations)) + strings(*operations) + bytes(4))
        try:
            while (message := self._read())[0] != 8:
                if not self.is_silent:
                    self._write(0x8A, b"") if message[0] == 9 else self._take(message[1])
        finally:
            self.has_ended = True
            for subscription in self._subscriptions.values():
                subscription.is_over = True

    def hang_up(self):
        with suppress(OSError):
            socket.socket.shutdown(self._handler.connection, socket.SHUT_RDWR)

    def reply(self, call_id, status, text):
        self.send(5, call_id, struct.pack(">III", status, 0, self.is_leaving) + strings(text))

    def send(self, kind, call_id, fields, pushes=()):
        """Nothing overtakes the frame once the client has one of its pushes."""
        first, *others = [*(self._parts(4, call_id, it) for it in pushes), self._parts(kind, call_id, fields)]
        for part in first[:-1]:
            self._write(0x82, part)
        if len(first) > 1:
            self.before_last_part()
        with self._turn:
            for part in itertools.chain(first[-1:], *others):
                self._write(0x82, part)

    def _parts(self, kind, call_id, fields):
        frame = struct.pack(">BI", kind, call_id) + fields
        parts = [frame[at : at + PART_BYTES] for at in range(0, len(frame), PART_BYTES)]
        if len(parts) > 1:
            part_id = next(self._part_ids) if call_id in self._interleaving else call_id
            parts = [struct.pack(">Bi", 7 if it is parts[-1] else 6, part_id) + it for it in parts]
        return parts

    def _write(self, first, payload):
        size = bytes([len(payload)]) if len(payload) < 126 else struct.pack(">BH", 126, len(payload))
        with self._mutex, suppress(OSError, ValueError):
            if not self.is_silent:
                self._handler.wfile.write(bytes([first]) + size + payload)

    def _read(self):
        read = self._handler.rfile.read
        first, second = read(2)
        size = {254: 2, 255: 8}.get(second)
        size = int.from_bytes(read(size), "big") if size else second - 128
        mask = read(4)
        return first & 15, bytes(byte ^ mask[at % 4] for at, byte in enumerate(read(size)))

    def _take(self, frame):
        kind, call_id = struct.unpack(">BI", frame[:5])
        fields, at = [], 5
        for _ in range({2: 4, 9: 1}.get(kind, 0)):
            size = int.from_bytes(frame[at : at + 4], "big")
            fields.append(frame[at + 4 : at + 4 + size].decode())
            at += 4 + size
        if kind == 2:
            if frame[at + 11] & 2:
                self._interleaving.add(call_id)
            self._begin(call_id, *fields)
        elif kind == 9:
            self._subscriptions[call_id].take(json.loads(fields[0]))
        elif kind == 8:
            in_background(self._subscriptions[call_id].end)
        else:
            self.cancels.append(call_id)
            if call_id in self._subscriptions:
                self._subscriptions[call_id].is_over = True

    def _begin(self, call_id, method, path, token, text):
        def ask(*request):
            return self._handler.ask(*request, token or None, True)

        body = json.loads(text or "{}")
        if path == "/receive" and "/receive" not in self.server.answers:
            self._subscriptions[call_id] = Subscription(self, call_id, ask, body)
            self.server.subscriptions.append(self._subscriptions[call_id])
        else:
            in_background(self._answer, call_id, ask, method, path, body)

    def _answer(self, call_id, ask, method, path, body):
        for subscription in list(self._subscriptions.values()):
            if self.server.takes_carried_credit and body.get("credit", {}).get("subscription") == subscription.name:
                subscription.grant(body["credit"])
        answer = ask(method, path, body)
        if answer is HANG_UP:
            return self.hang_up()
        self.reply(call_id, *answer)
