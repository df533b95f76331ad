import builtins
import time
from types import SimpleNamespace

import pytest

from selaras import Reject, Retry
from selaras._workers.failures import log_failure, nack_of


def wrapped(cause):
    failure = RuntimeError("wrapper")
    failure.__cause__ = cause
    return failure


def grouped(cause):
    if not (group := getattr(builtins, "ExceptionGroup", None)):
        pytest.skip("needs Python 3.11")
    return group("outer", [*(KeyError(n) for n in range(20)), group("inner", [wrapped(cause)])])


@pytest.mark.parametrize("wrap", [wrapped, grouped])
def test_wrapped_reject_or_retry_decides_the_nack(wrap):
    assert nack_of(wrap(Reject("no")), False)["dead"]
    assert nack_of(wrap(Retry(delay=3600)), False)["delay_ms"] == 3_600_000


def test_outermost_request_wins():
    retry = Retry()
    retry.__cause__ = Reject()
    assert "dead" not in nack_of(wrapped(retry), False)


def test_failure_while_a_reject_was_handled_is_ordinary_even_if_it_causes_itself():
    failure = KeyError()
    failure.__cause__, failure.__context__ = failure, Reject()
    assert list(nack_of(failure, False)) == ["error"]


@pytest.mark.parametrize(
    ("seconds_to_live", "words"),
    [
        ([None, 7200], "is to come again in 60000 ms:"),
        ([1], "expires before its retry in 60000 ms:"),
        ([1, None], "is to come again in 60000 ms, unless it expires first:"),
    ],
)
def test_log_promises_no_retry_after_the_expiry(caplog, seconds_to_live, words):
    messages = [SimpleNamespace(id="m", expires_at_ms=it and (time.time() + it) * 1000) for it in seconds_to_live]
    log_failure(Retry(delay=60), "q", messages)
    assert words in caplog.text
