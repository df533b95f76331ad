from contextlib import contextmanager
from contextvars import ContextVar

from selaras import Interceptor

tenant = ContextVar("tenant", default=None)


class Tenants(Interceptor):
    """Never resets its variable, so that a leak would show."""

    def on_send(self, destination):
        return {"tenant": tenant.get()}

    @contextmanager
    def around(self, message):
        if "tenant" in message.properties:
            tenant.set(message.properties["tenant"])
        yield
