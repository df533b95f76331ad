"""The calls of one consumer of a queue."""

from __future__ import annotations

import uuid
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial
from itertools import groupby
from typing import Any

from .._errors import SelarasError, may_pass
from .._locks.lease import Lease
from .._messages.messages import Fail, Message
from .._support.threads import Cancelled, Flag, backoff, log, now, side_by_side
from .._transport.shared import ENTRIES_MAX, send_together
from .._transport.transport import Call, Transport
from .._values import given, millis, segment, to_json
from .failures import Reject, log_failure, nack_of

_SHORT_CALL_SECONDS = 2
_UNCONFIRMED = "is unconfirmed, but an earlier attempt has probably succeeded"


class Consumer:
    def __init__(self, transport: Transport, queue: str, name: str, lease: float, selector: str | None) -> None:
        self._transport = transport
        self._segment = segment(queue)
        self._worker = name
        self._name = f"{name}#{uuid.uuid4()}"
        self._visibility = {"visibility_ms": millis("lease", lease)}
        self.queue = queue
        self.lease = lease
        self.node_count = transport.node_count
        self.entry = given(queue=queue, consumer=self._name, selector=selector, **self._visibility)
        """How a grant names this consumer."""

    def message_of(self, delivery: dict[str, Any], sent: float, fail: Fail) -> Message:
        lease = Lease(f"the lease on the message {delivery['message_id']} of {self.queue!r}", self.lease, sent)
        return Message(lease, self.queue, delivery, fail, self._save_checkpoint)

    def _save_checkpoint(self, message: Message, checkpoint: bytes) -> None:
        """The request id keeps a delayed retry from overwriting a later checkpoint."""
        body = _with({"receipt": message._receipt, **self._visibility}, b"checkpoint", checkpoint)
        self._transport.send(replace(self._call("extend", body), needs_id=True))

    def extend(
        self,
        messages: list[Message],
        timeout: float | None,
        cancel: Flag,
        on_end: Callable[[Message], object] = id,
        is_untried: bool = False,
    ) -> None:
        """Extends the leases with one call, and tells each of its outcome as soon as that is known."""
        sent, by_receipt = now(), {message._receipt: message for message in messages}
        call = self._call("extend", self._visibility | given(untried=is_untried or None))
        for outcomes in self._for_each(call, list(by_receipt), timeout, cancel, {}):
            for receipt, outcome in outcomes.items():
                _note_extension(by_receipt[receipt], outcome, sent)
                on_end(by_receipt[receipt])

    def report(self, message: Message, timeout: float | None, cancel: Flag) -> bool:
        """Extends the lease of a job with its latest progress. Returns False if that is to be tried again."""
        assert message._reporting
        with message._reporting:  # so no call overtakes an earlier one
            if not message._has_news() or message._lease.is_lost:
                return True
            sent, progress = now(), message._progress
            body = _with({"receipt": message._receipt, **self._visibility}, b"progress", progress)
            try:
                _note_extension(message, self._transport.send(self._call("extend", body), timeout, cancel), sent)
            except SelarasError as failure:
                _note_extension(message, failure, sent)
                if may_pass(failure):
                    return False
            message._reported = progress
            return True

    def extend_or_end(self, messages: list[Message], cancel: Flag) -> None:
        """Ends the leases that cannot be extended, so that their messages go back untried."""
        with suppress(Cancelled):
            self.extend(messages, None, cancel)
        for message in messages:
            if message._lease.is_stale():
                message._lease.end()

    def ack(
        self,
        messages: list[Message],
        on_end: Callable[[list[str]], object],
        stopping: Flag,
        cancel: Flag,
        credit: dict[str, Any] | None = None,
    ) -> None:
        members = given(brief=len(messages) > 1 or None) | (credit or {})
        self._settle("ack", messages, members, stopping, cancel, on_end)

    def nack(self, messages: list[Message], stopping: Flag, cancel: Flag) -> None:
        """Neighbours that have failed alike share a call."""
        for fields, group in groupby(messages, self._nack_fields):
            alike = list(group)
            for first in range(0, len(alike), ENTRIES_MAX):
                self._settle("nack", alike[first : first + ENTRIES_MAX], fields, stopping, cancel)

    def _nack_fields(self, message: Message) -> dict[str, Any]:
        fields = message._nack or {}
        return fields | {"worker": self._worker} if message.job_id is not None and "error" in fields else fields

    def heartbeat(self, cancel: Flag) -> None:
        with suppress(SelarasError, Cancelled):
            self._transport.send(self._call("heartbeat", {"consumer": self._name}), _SHORT_CALL_SECONDS, cancel)

    def withdraw(self, poll_id: str, from_lease: int, stopping: Flag) -> None:
        """Gives back the messages of a grant whose result was lost."""
        call = self._call("nack", given(poll_id=poll_id, from_lease=from_lease or None, consumer=self._name))
        if stopping.is_set():
            self._transport.send(call, _SHORT_CALL_SECONDS, Flag())
        else:
            self._transport.send(call, None, stopping)

    def close(self, last_poll_id: str | None) -> None:
        """Lets another consumer be the single active one, even if the last poll arrives after this call."""
        with suppress(SelarasError):
            closed = self._call("heartbeat", given(consumer=self._name, closed=True, poll_id=last_poll_id))
            self._transport.send(closed, _SHORT_CALL_SECONDS, Flag())

    def _settle(
        self,
        verb: str,
        messages: list[Message],
        members: dict[str, Any],
        stopping: Flag,
        cancel: Flag,
        on_end: Callable[[list[str]], object] = id,
    ) -> None:
        """Goes on through an outage, since a receipt outlasts its lease."""
        call = Call("POST", f"/queue/{verb}/{self._segment}", members, persists_until=stopping)
        by_receipt = {message._receipt: message for message in messages}
        receipts = list(by_receipt)
        results = {it._receipt: it._result for it in messages if it._result and verb == "ack"}
        for message in messages:
            while message._has_news() and not self.report(message, None, cancel) and not stopping.is_set():
                cancel.sleep(backoff(1))
        unknown: set[str] = set()
        while True:
            again = []
            for outcomes in self._for_each(call, receipts, None, cancel, results):
                for receipt, failure in outcomes.items():
                    if not isinstance(failure, SelarasError):
                        continue
                    if verb == "nack" and failure.status == 409 and by_receipt[receipt]._lease.is_lost:
                        continue  # the server has ended the attempt first, and the loss is logged
                    if receipt in results and failure.status in (400, 413):
                        self._reject(by_receipt[receipt], failure, stopping, cancel)
                    elif receipt in unknown and failure.status == 409:
                        log.warning("the %s of a message of %r %s", verb, self.queue, _UNCONFIRMED)
                    elif stopping.is_set() or not may_pass(failure):
                        log.warning("the %s of a message of %r has failed: %s", verb, self.queue, failure)
                    else:
                        again.append(receipt)
                        if failure.may_have_been_applied:
                            unknown.add(receipt)
                on_end([receipt for receipt in outcomes if receipt not in again])
            if not (receipts := again):
                return
            cancel.sleep(backoff(1))

    def _reject(self, message: Message, refusal: SelarasError, stopping: Flag, cancel: Flag) -> None:
        """Another delivery would return the same result."""
        failure = Reject(f"the result cannot be stored: {refusal}")
        log_failure(failure, self.queue, [message])
        self._settle("nack", [message], nack_of(failure, False), stopping, cancel)

    def _for_each(
        self, call: Call, receipts: list[str], timeout: float | None, cancel: Flag, results: Mapping[str, bytes]
    ) -> Iterator[dict[str, dict[str, Any] | SelarasError]]:
        """Makes the call for all receipts at once, and gives their outcomes as they get known.

        Those that need calls of their own come last, and none waits for another.
        """
        assert isinstance(call.body, dict)
        members = call.body

        def alone(receipt: str) -> dict[str, dict[str, Any] | SelarasError]:
            body = _with({"receipt": receipt, **members}, b"result", results.get(receipt))
            try:
                return {receipt: self._transport.send(replace(call, body=body), timeout, cancel)}
            except SelarasError as failure:
                return {receipt: failure}

        if len(receipts) == 1:
            yield alone(receipts[0])
            return
        values = b"[%b]" % b",".join(results.get(receipt, b"null") for receipt in receipts) if results else None
        shared = replace(call, body=_with({"receipts": receipts, **members}, b"results", values))
        answers = send_together(self._transport, shared, len(receipts), timeout, cancel)
        outcomes = list(zip(receipts, answers, strict=True))
        yield {receipt: it for receipt, it in outcomes if it is not None}
        yield from side_by_side([partial(alone, receipt) for receipt, it in outcomes if it is None])

    def _call(self, verb: str, body: dict[str, Any] | bytes) -> Call:
        return Call("POST", f"/queue/{verb}/{self._segment}", body, needs_id=False)


def _with(members: dict[str, Any], name: bytes, json: bytes | None) -> dict[str, Any] | bytes:
    """Adds a member that is JSON already."""
    return members if json is None else b'%b,"%b":%b}' % (to_json(members)[:-1], name, json)


def _note_extension(message: Message, outcome: dict[str, Any] | SelarasError, sent: float) -> None:
    if isinstance(outcome, SelarasError):
        return message._lease.note_failed_renewal(outcome)
    message._lease.sent = sent
    if message._cancel and outcome.get("cancel_requested"):
        message._cancel.set()
