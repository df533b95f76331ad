import asyncio
from contextvars import Context

import pytest
from conftest import SEND
from tenants import Tenants, tenant

from selaras import Reject, current_message
from selaras.testing import AsyncFakeSelaras, FakeSelaras, inline_tasks


def pair(first, second=2):
    return first, second


def describe(value):
    current_message().progress("half")
    seen = tenant.get()
    tenant.set("changed")
    return type(value).__name__, seen


async def describe_async(value):
    return describe(value)


def test_submit_stores_the_arguments_in_the_queue_of_the_function():
    fake = FakeSelaras()
    task = fake.task(pair)
    assert task.using(delay=5).submit(1, second=3).queue == "test_tasks.pair"
    assert task.submit(1).id == fake.sent[1].job_id
    assert (fake.sent[0].body, fake.sent[0].delay) == ({"args": [1], "kwargs": {"second": 3}}, 5)
    assert fake.sent[1].delay is None
    assert task(1) == (1, 2)
    with pytest.raises(TypeError, match=r"test_tasks\.pair: missing a required argument"):
        task.submit()
    with pytest.raises(TypeError, match="JSON"):
        task.submit({1})


@pytest.mark.parametrize(
    ("options", "text"),
    [
        ({"retries": 3}, "unknown options.*retries"),
        ({"settings": {"rates": 3}}, "unknown settings.*rates"),
        ({"time_limit": "1s"}, "time_limit"),
        ({"max_deliveries": 0}, "max_deliveries"),
        ({"unique_until": "ever"}, "unique_until"),
        ({"zone": "UTC"}, "cron"),
        ({"every": 60}, "cannot have required arguments"),
        ({"queue": "taken"}, "already belongs to the task test_tasks.describe"),
    ],
)
def test_bad_definition_is_refused(options, text):
    fake = FakeSelaras()
    fake.task(queue="taken")(describe)
    with pytest.raises((TypeError, ValueError), match=text):
        fake.task(**options)(pair)


def logged(function):
    def wrapper(*args):
        return function(*args)

    return wrapper


@pytest.mark.parametrize(
    "functions",
    [(logged(pair), logged(describe)), (lambda: 1, lambda: 2), (Tenants().around, Tenants().around)],
    ids=["decorated", "lambdas", "methods"],
)
def test_task_does_not_replace_another_function_of_the_same_name(functions):
    fake = FakeSelaras()
    fake.task(functions[0])
    with pytest.raises(ValueError, match="its own `queue`"):
        fake.task(functions[1])
    assert fake.task(queue="other")(functions[1]).queue == "other"


@pytest.mark.parametrize("function", [describe, describe_async])
def test_inline_task_runs_as_in_a_worker(function):
    async def check():
        tenant.set("a")
        assert FakeSelaras().task(function).submit((1,)).result() == ["list", None]
        job = await AsyncFakeSelaras(interceptors=[Tenants()]).task(function).submit((1,))
        assert await job.result() == ["list", "a"]
        assert tenant.get() == "a"

    with inline_tasks() as messages:
        asyncio.run(check())
    assert [it.reported for it in messages] == [["half"], ["half"]]
    with pytest.raises(LookupError, match="running task"):
        FakeSelaras().task(describe)(1)


def test_inline_failure_is_raised():
    fake = FakeSelaras()
    task = fake.task(lambda divisor: {1 / divisor})
    with inline_tasks():
        with pytest.raises(ZeroDivisionError):
            task.submit(0)
        with pytest.raises(Reject, match="JSON"):
            task.submit(1)
    task.submit(0)
    assert len(fake.sent) == 1


def test_unique_task_is_named_after_its_arguments():
    task = FakeSelaras().task(unique_until="started")(pair)
    first = task.submit({"a": 1, "b": 2})
    again = task.submit(second=2, first={"b": 2, "a": 1})
    assert (again.id, again.duplicate) == (first.id, True)
    assert not task.submit({"a": 1, "b": 2}, 3).duplicate
    assert [task.using(name="all").submit(it).duplicate for it in (1, 2)] == [False, True]


def test_unique_task_does_not_join_the_job_of_another_tenant():
    task = FakeSelaras(interceptors=[Tenants()]).task(unique_until="finished")(pair)

    def is_duplicate(name):
        tenant.set(name)
        return task.submit(7).duplicate

    assert [Context().run(is_duplicate, it) for it in ("acme", "zeta", None, "acme")] == [False, False, False, True]
    assert [task.using(properties={"tenant": it}).submit(7).duplicate for it in ("zeta", b"new")] == [True, False]


def test_unique_submit_returns_the_job_that_it_has_joined(node, client):
    node.on(SEND, {"job_id": "open", "duplicate": True})
    job = client.submit("q", 1, name="n", unique_until="finished")
    assert (job.id, job.duplicate) == ("open", True)
    assert node.bodies(SEND)[0]["name"] == {"unique": "n", "until": "finished"}


def test_unique_needs_a_named_job_outside_a_join():
    fake = FakeSelaras()
    with fake.join(queue="q") as join:
        for store, name in ((fake.submit, None), (fake.send, "n"), (join.submit, "n")):
            with pytest.raises(TypeError, match="unique_until"):
                store("q", 1, name=name, unique_until="finished")
