import asyncio
import decimal
import logging
from contextlib import contextmanager

import pytest
from conftest import ACK, CONSUME, EMPTY, NACK, delivery, eventually
from tenants import Tenants, tenant

from selaras import AsyncSelaras, Interceptor, Selaras
from selaras.testing import AsyncFakeSelaras, FakeMessage, FakeSelaras


class Stamp(Interceptor):
    def __init__(self, name, events=None):
        self._name, self._events = name, events

    def on_send(self, destination):
        return {"to": destination, "by": self._name}

    @contextmanager
    def around(self, message):
        self._events.append(self._name)
        try:
            yield
        except ValueError:
            self._events.append(f"{self._name} suppresses")


def test_every_way_of_sending_gets_the_context_of_its_caller():
    fake = AsyncFakeSelaras(interceptors=[Tenants(), Stamp("s")])

    async def send():
        tenant.set("a")
        for store in (fake.send, fake.publish, fake.submit, fake.send_all, fake.publish_all, fake.submit_all):
            await store("q/é", [1])
        await fake.reply(FakeMessage(1, properties={"replyTo": "q/é"}), 1)
        async with fake.join(then="q/é", message=1) as join:
            await join.submit("q/é", 1)

    asyncio.run(send())
    assert [it.properties for it in fake.sent] == [{"tenant": "a", "to": "q/é", "by": "s"}] * 9


def test_caller_wins_and_then_the_later_interceptor():
    fake = FakeSelaras(interceptors=[Stamp("first"), Stamp("later"), Stamp(None)])
    fake.send("q", 1, properties={"to": "mine"})
    assert fake.sent[0].properties == {"to": "mine", "by": "later"}


def test_context_does_not_change_the_id_of_a_part():
    def part_id(request):
        with FakeSelaras(interceptors=[Stamp(request)]).join(queue="q", join_id="j") as join:
            return join.submit("q", 1).id

    assert part_id("first") == part_id("retry")


def test_interceptors_nest_and_cannot_suppress_a_failure(node):
    events = []
    node.on(CONSUME, delivery("no number"), EMPTY)
    with Selaras(node.address, interceptors=[Stamp("outer", events), Stamp("inner", events)]) as client:
        client.worker("q", lambda message: int(message.body))
        eventually(lambda: node.bodies(NACK))
    assert events == ["outer", "inner", "inner suppresses", "outer suppresses"]
    assert node.bodies(NACK)[0]["error"].startswith("ValueError")


def test_batch_handler_is_not_wrapped(node):
    events = []
    node.on(CONSUME, delivery(1), EMPTY)
    with Selaras(node.address, interceptors=[Stamp("outer", events)]) as client:
        client.batch_worker("q", lambda batch: events.append("handler"))
        eventually(lambda: node.bodies(ACK))
    assert events == ["handler"]


class Scoped(Interceptor):
    @contextmanager
    def around(self, message):
        token = tenant.set("a")
        try:
            yield
        finally:
            tenant.reset(token)


@pytest.mark.parametrize("is_async", [False, True])
def test_failure_is_logged_once_in_the_context_of_its_job(node, monkeypatch, is_async):
    async def work():
        async with AsyncSelaras(node.address, interceptors=[Scoped()]) as client:
            start, handler = (client.worker, fail) if is_async else (client._client.worker, lambda _: 1 / 0)
            start("q", handler)
            await asyncio.to_thread(eventually, lambda: node.bodies(NACK))

    async def fail(message):
        raise ValueError

    logged = []
    monkeypatch.setattr(
        logging.getLogger("selaras"), "filters", [lambda it: it.exc_info and logged.append(tenant.get())]
    )
    node.on(CONSUME, delivery(1), EMPTY)
    asyncio.run(work())
    assert logged == ["a"]


def test_handler_has_the_decimal_context_in_which_its_worker_was_started(node, client):
    node.on(CONSUME, delivery(1, job_id="j"), EMPTY)
    with decimal.localcontext(decimal.Context(prec=3)):
        client.worker("q", lambda _: str(decimal.Decimal(2) / 3))
    eventually(lambda: node.bodies(ACK))
    assert "0.667" in str(node.bodies(ACK))
