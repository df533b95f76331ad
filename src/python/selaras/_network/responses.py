"""What one attempt of a call ends with."""

from __future__ import annotations

import json
import ssl
from dataclasses import dataclass
from decimal import Decimal
from typing import Any, NamedTuple

from .._errors import SelarasError, UnavailableError

RESPONSE_MAX_BYTES = 256 << 20
_TRUST_ADVICE = "check the address, and SELARAS_AUTHORITY or the option authority"


class Request(NamedTuple):
    method: str
    path: str
    data: bytes | None
    authorization: str
    """The value of the header, or an empty string."""


@dataclass(frozen=True)
class Response:
    status: int
    body: dict[str, Any]
    retry_after: float


class Push(NamedTuple):
    """A message that has come in a frame of its own, and whose body is not parsed yet."""

    fields: dict[str, Any]
    content: bytes


class Reply(NamedTuple):
    """A response whose body is not parsed yet."""

    status: int
    retry_after: str
    text: bytes

    def parse(self) -> Response:
        body = parse_json(self.text)
        if not isinstance(body, dict) or (self.status >= 300 and "title" not in body):
            raise NoResponse(f"status {self.status}, but not from Selaras", was_sent=True)
        return Response(self.status, body, int(self.retry_after) if self.retry_after.isdecimal() else 0)


class NoResponse(Exception):
    def __init__(self, why: str | BaseException, was_sent: bool) -> None:
        self.is_untrusted = isinstance(why, ssl.SSLCertVerificationError)
        text = str(why) or type(why).__name__
        super().__init__(f"its certificate is not trusted ({text}); {_TRUST_ADVICE}" if self.is_untrusted else text)
        self.is_silence = isinstance(why, TimeoutError)
        self.is_break = was_sent and isinstance(why, ConnectionError | ssl.SSLEOFError)
        self.was_sent = was_sent


def is_untrusted(failure: BaseException) -> bool:
    """Whether a call has failed at the certificate of a node."""
    cause = failure.__cause__
    return isinstance(failure, UnavailableError) and isinstance(cause, NoResponse) and cause.is_untrusted


class Unreadable(SelarasError):
    """A node has answered with a value that Python cannot read."""


def parse_json(text: bytes) -> Any:
    """Returns None if the text is not JSON."""
    try:
        return json.loads(text, parse_int=_integer)
    except RecursionError:
        raise Unreadable("the response is nested too deeply for Python", may_have_been_applied=True) from None
    except ValueError:
        return None


def _integer(digits: str) -> int:
    """int() refuses a text of more than 4,300 digits."""
    return int(digits) if len(digits) < 600 else int(Decimal(digits))
