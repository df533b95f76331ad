import builtins

import pytest

from selaras import Reject, Retry
from selaras._workers.failures import nack_of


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
