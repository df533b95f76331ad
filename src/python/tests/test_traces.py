import asyncio

import pytest
from conftest import CONSUME, EMPTY, SEND, delivery, eventually, stored

TRACE = {"traceparent": "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01", "tracestate": "a=b"}
OWN = "00-1af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-00"


@pytest.mark.parametrize("kind", ["threads", "asyncio"])
def test_trace_goes_on_from_a_message_to_its_sends_and_no_further(node, client, async_client, kind):
    pytest.importorskip("opentelemetry.trace")

    def handle(message):
        return (client if kind == "threads" else async_client).send("q", 1, traceparent=OWN if message.body else None)

    async def main():
        async with async_client:
            (client if kind == "threads" else async_client).worker("q", handle)
            await asyncio.to_thread(eventually, lambda: len(node.bodies(SEND)) == 3)

    node.on(CONSUME, delivery(0, **TRACE), delivery(0), delivery(1, **TRACE), EMPTY)
    node.on(SEND, stored())
    asyncio.run(main())
    traces = [{name: body[name] for name in TRACE if name in body} for body in node.bodies(SEND)]
    assert traces == [TRACE, {}, {"traceparent": OWN}]


@pytest.mark.parametrize(
    ("parent", "state", "expected"),
    [
        (OWN, "sentry.url=x,a=b,c=d=e,f=é", [OWN, "a=b"]),
        (OWN, "a=b,c=" + "x" * 600, [OWN, "a=b"]),
        (OWN, "c=" + "x" * 600, [OWN, None]),
        ("00-0-0-00", "a=b", [None, None]),
        (None, "a=b", [None, None]),
    ],
)
def test_invalid_trace_context_is_not_sent(node, client, parent, state, expected):
    node.on(SEND, stored())
    client.send("q", 1, traceparent=parent, tracestate=state)
    assert [node.bodies(SEND)[0].get(name) for name in TRACE] == expected
