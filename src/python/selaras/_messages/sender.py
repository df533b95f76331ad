"""Sends messages to queues and topics."""

from __future__ import annotations

import contextvars
import os
import re
import threading
from collections.abc import Callable, Iterable, Iterator, Mapping
from concurrent import futures
from concurrent.futures import Future
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from typing import Any, Literal, TypeVar
from urllib.parse import unquote

from .._errors import PartlySentError, ProblemError, SelarasError, UnavailableError, error_of
from .._support.threads import Flag, backoff, is_in_gevent_pool, log, now, task_cancel
from .._transport.shared import SHARED_MAX_BYTES, Outcome, SharedCalls, send_together
from .._transport.transport import Call, Transport
from .._values import Fence, batches, fence_member, given, millis, segment, to_json
from .interceptors import Interceptor, with_context
from .messages import Message, Outgoing, check_unique_until, encode_properties
from .traces import given_or_current

T = TypeVar("T")

_BATCH_MAX = 100
BATCH_MAX_BYTES = 900_000
_SHARED_TIMEOUTS = 3
"""A caller waits for so many timeouts: one in line, one for its shared call, and one to spare."""
_DESTINATIONS_MAX = 1000
_ADDRESS = re.compile(r"(queue|topic)://(.+)", re.DOTALL)
"""How JMS writes a destination into JMSReplyTo."""


class Send:
    """One message on its way. It is converted at once, since the caller may change it while it waits."""

    def __init__(self, path: str, message: Outgoing, fence: Fence | None, is_job: bool = False) -> None:
        self.path = path
        self.json = to_json(entry_of(message, is_job) | given(fence=fence_member(fence)))
        self.may_share = fence is None and len(self.json) <= SHARED_MAX_BYTES
        self.began = now()
        self.token: str | None = None
        """The token of its first attempt, if the function was asked already."""


class Share:
    """The part of one caller in a shared call."""

    def __init__(self, send: Send) -> None:
        self.send = send
        self.context = contextvars.copy_context()
        self.outcome: Future[Outcome] = Future()
        self.call: tuple[list[Share], Flag] | None = None
        self._is_given_up = False

    def give_up(self) -> None:
        """Keeps the message out of its call, or else ends that call if nobody waits for it any more."""
        self._is_given_up = True
        if not self.outcome.cancel() and (call := self.call) and all(it._is_given_up for it in call[0]):
            call[1].set()


class Sender:
    def __init__(self, transport: Transport, interceptors: tuple[Interceptor, ...]) -> None:
        self._transport = transport
        self.interceptors = interceptors
        self._shared: dict[tuple[int, str, str | None], SharedCalls[Share]] = {}
        self._has_warned = False

    def path_of(self, kind: Literal["queue", "topic"], name: str) -> str:
        """A temporary may be named as in JMSReplyTo. Any other such name can be that of a queue, and stays as it is."""
        path = _path(kind, name)
        if address := _ADDRESS.fullmatch(name):
            if address[2].startswith(f"temporary-{address[1]}-"):
                return _path(address[1], address[2])
            if not self._has_warned:
                self._has_warned = True
                log.warning("%r is taken as the whole name of a %s; answer a request with reply()", name, kind)
        return path

    def prepare(self, path: str, message: Outgoing, fence: Fence | None, is_job: bool = False) -> Send:
        return Send(path, self._with_context(path, message), fence, is_job)

    def _with_context(self, path: str, message: Outgoing) -> Outgoing:
        return with_context(self.interceptors, unquote(path.rpartition("/")[2]), message)

    def send_one(self, send: Send) -> str:
        return str(self.store(send)["message_id"])

    def store(self, send: Send) -> dict[str, Any]:
        """Returns what the node says of the message."""
        with self._transport.pending.track():
            return self._store(send)

    def _store(self, send: Send) -> dict[str, Any]:
        self.ask_token(send)
        if not send.may_share or is_in_gevent_pool():
            return self.send_alone(send)
        with self._calls_of(send).alone() as is_alone:
            if is_alone:
                return self.send_alone(send)
        share = self.share(send)
        limit = min(_SHARED_TIMEOUTS * self._transport.timeout, threading.TIMEOUT_MAX)
        try:
            outcome = share.outcome.result(limit)
        except BaseException as failure:
            share.give_up()
            # The handler of a signal may raise a TimeoutError too.
            if isinstance(failure, futures.TimeoutError) and now() - send.began >= limit:
                was_sent = not share.outcome.cancelled()
                raise UnavailableError("the shared call has not ended in time", None, was_sent) from None
            raise
        return stored_in(outcome) or self.send_alone(send)

    def ask_token(self, send: Send) -> None:
        """A function may give each caller another token, and only callers with the same one may share a call."""
        if send.may_share and self._transport.has_token_function:
            send.token = self._transport.token_of_caller()
            send.may_share = send.token is not None

    def share(self, send: Send) -> Share:
        share = Share(send)
        try:
            self._calls_of(send).add(share)
        except BaseException:
            share.give_up()
            raise
        return share

    def send_alone(self, send: Send) -> dict[str, Any]:
        """The time that the message has waited counts, but enough is left for an attempt."""
        timeout = self._transport.timeout
        left = max(send.began + timeout - now(), timeout / 3)
        return self._transport.send(Call("POST", send.path, send.json, token=send.token), left)

    def send_many(self, path: str, messages: Iterable[Any], fence: Fence | None) -> list[str]:
        return [str(stored["message_id"]) for stored in self.store_many(path, outgoing(messages), fence)]

    def store_many(
        self, path: str, messages: list[Outgoing], fence: Fence | None, are_jobs: bool = False
    ) -> list[dict[str, Any]]:
        def call_of(batch: list[dict[str, Any]]) -> Call:
            # only a call with a single message may be as large as its queue allows
            members = batch[0] if len(batch) == 1 else {"messages": batch}
            return Call("POST", path, members | given(fence=fence_member(fence)))

        results: list[dict[str, Any] | SelarasError] = []
        with self._transport.pending.track():
            entries = [entry_of(self._with_context(path, it), are_jobs) for it in messages]
            for batch in list(batches(entries, _BATCH_MAX, BATCH_MAX_BYTES)):
                results += send_batch(self._transport, batch, call_of, task_cancel.get() or Flag())
                if errors := [result for result in results[-len(batch) :] if isinstance(result, SelarasError)]:
                    ids = [it if isinstance(it, SelarasError) else it.get("job_id", it["message_id"]) for it in results]
                    raise _failure(ids, errors, len(messages))
        return [result for result in results if isinstance(result, dict)]

    def _calls_of(self, send: Send) -> SharedCalls[Share]:
        key = (os.getpid(), send.path, send.token)  # a forked process has neither the threads nor the callers
        if calls := self._shared.get(key):
            return calls
        if len(self._shared) >= _DESTINATIONS_MAX:
            self._shared.clear()
        return self._shared.setdefault(key, SharedCalls(partial(_send_shares, self._transport)))


def _send_shares(transport: Transport, waiting: list[Share]) -> None:
    shares, cancel = [], Flag()
    for share in waiting:
        if not share.outcome.set_running_or_notify_cancel():
            continue
        if now() - max(share.send.began, transport.last_decision) > transport.timeout:
            share.outcome.set_result(UnavailableError("the call was not sent, since those before it get no answer"))
        else:
            shares.append(share)
    for share in shares:
        share.call = (shares, cancel)
    try:
        if shares:
            first, texts = shares[0], [share.send.json for share in shares]
            body = texts[0] if len(texts) == 1 else b'{"messages":[%b]}' % b",".join(texts)
            shared = Call("POST", first.send.path, body, is_shared=True, token=first.send.token)
            outcomes = first.context.run(send_together, transport, shared, len(shares), None, cancel)
            for share, outcome in zip(shares, outcomes, strict=True):
                share.send.token = None  # it may have been refused
                share.outcome.set_result(outcome)
    except BaseException as failure:
        for share in shares:
            if not share.outcome.done():
                share.outcome.set_exception(failure)
    finally:
        shares.clear()  # each of them refers to this list


def stored_in(outcome: Outcome) -> dict[str, Any] | None:
    """Returns None for a message that is to be sent again alone."""
    if isinstance(outcome, SelarasError):
        raise outcome
    return outcome


def outgoing(messages: Iterable[Any]) -> list[Outgoing]:
    if isinstance(messages, str | bytes | Mapping):
        raise TypeError("messages must be a list of messages")
    return [each if isinstance(each, Outgoing) else Outgoing(each) for each in messages]


def reply_to(request: Message, reply: Outgoing) -> tuple[str, Outgoing]:
    """Returns the path and the message of a reply."""
    its = request.properties
    to = its.get("JMSReplyTo") or its.get("replyTo")
    if not isinstance(to, str) or not to:
        raise ValueError("the message has no property replyTo or JMSReplyTo")
    address = _ADDRESS.fullmatch(to)
    kind, name = address.groups() if address else ("topic" if to.startswith("temporary-topic-") else "queue", to)
    ids = given(
        correlationId=its.get("correlationId"), JMSCorrelationID=its.get("JMSCorrelationID", its.get("JMSMessageID"))
    )
    return _path(kind, name), replace(reply, properties={**ids, **(reply.properties or {})})


@contextmanager
def unless_caller_has_gone() -> Iterator[None]:
    try:
        yield
    except ProblemError as refusal:
        if refusal.status != 404 or refusal.detail == "no such path":
            raise


def _path(kind: str, name: str) -> str:
    return f"{'/queue/produce' if kind == 'queue' else '/topic/publish'}/{segment(name)}"


def entry_of(message: Outgoing, is_job: bool = False) -> dict[str, Any]:
    if message.job_id is not None and not is_job:
        raise TypeError("job_id needs submit or submit_all")
    return {"message": message.body} | given(
        key=message.key,
        name=_name_of(message, is_job),
        delay_ms=millis("delay", message.delay),
        ttl_ms=millis("ttl", message.ttl),
        priority=message.priority,
        dedup_id=message.dedup_id,
        job_id=message.job_id,
        properties=encode_properties(message.properties),
        **given_or_current(message.traceparent, message.tracestate),
    )


def _name_of(message: Outgoing, is_job: bool) -> str | dict[str, str] | None:
    if not isinstance(message.name, str | None):
        raise TypeError(f"name must be a string, not {message.name!r}")
    if message.unique_until is None:
        return message.name
    check_unique_until(message.unique_until)
    if not is_job:
        raise TypeError("unique_until needs submit or submit_all")
    if not message.name:
        raise TypeError("unique_until needs a name")
    return {"unique": message.name, "until": message.unique_until}


def send_batch(
    transport: Transport, batch: list[T], call_of: Callable[[list[T]], Call], cancel: Flag
) -> list[dict[str, Any] | SelarasError]:
    """Sends again those entries that found no room, until the timeout has passed since one was stored."""
    results: dict[int, dict[str, Any] | SelarasError] = {}
    unsent = list(range(len(batch)))
    rounds, end = 0, now() + transport.timeout
    while unsent:
        call = call_of([batch[index] for index in unsent])
        try:
            answer = transport.send(call, None, cancel)
        except SelarasError as failure:
            if not (call.is_shared and isinstance(failure, ProblemError) and failure.status == 429):
                results.update(dict.fromkeys(unsent, failure))
                break
            answer = {"results": [failure.problem] * len(unsent)}  # such a call does not wait for room itself
        outcomes = dict(zip(unsent, answer.get("results", [answer]), strict=True))
        results.update({index: it if it.get("success") else error_of(it) for index, it in outcomes.items()})
        unsent = [index for index, outcome in outcomes.items() if outcome.get("status") == 429]
        if len(unsent) < len(outcomes):
            rounds, end = 0, now() + transport.timeout
        elif now() >= end:
            break
        if unsent:
            rounds += 1
            cancel.sleep(backoff(rounds))
    return [results[index] for index in range(len(batch))]


def _failure(results: list[str | SelarasError], errors: list[SelarasError], total: int) -> SelarasError:
    stored, first = len(results) - len(errors), errors[0]
    if not stored and all(error is first for error in errors):
        return first
    is_unknown = any(error.may_have_been_applied for error in errors)
    partly = PartlySentError(f"{stored} of {total} messages are stored: {first}", first.problem, is_unknown)
    partly.results = results + [SelarasError("not sent, since an earlier message has failed")] * (total - len(results))
    partly.__cause__ = first
    return partly
