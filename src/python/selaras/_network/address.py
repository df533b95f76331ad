"""The address of a node, and how to connect to it."""

from __future__ import annotations

import _socket
import os
import socket
import ssl
from contextlib import suppress
from functools import partial
from urllib.parse import urlsplit


def tls_context(authority: str | os.PathLike[str] | None = None) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=authority)
    # Otherwise a broken connection could not be resumed. The framing of HTTP and WebSocket reveals a cut-off response.
    context.options |= getattr(ssl, "OP_IGNORE_UNEXPECTED_EOF", 0)
    return context


class Address:
    def __init__(self, address: str, tls: ssl.SSLContext | None, is_only: bool) -> None:
        url = urlsplit(address if "://" in address else f"http://{address}")
        if url.scheme not in ("http", "https") or not url.hostname or url.username or url.query:
            raise ValueError("the address of a node must look like host:8001 or https://host:8443")
        usual_port = 443 if url.scheme == "https" else 80
        self._tls = (tls or tls_context()) if url.scheme == "https" else None
        self._session: ssl.SSLSession | None = None
        self.is_only = is_only
        """Whether the client has no other address, so that this may be a load balancer."""
        self.link_request_max_bytes = 256_000
        """A larger request uses HTTP. It shrinks if a gateway limits the size of WebSocket frames."""
        self.host = url.hostname
        self.port = url.port or (usual_port if "://" in address else 8001)
        name = f"[{self.host}]" if ":" in self.host else self.host.encode("idna").decode()
        self.host_header = name if self.port == usual_port else f"{name}:{self.port}"
        self.base = url.path.rstrip("/")
        self.text = f"{url.scheme}://{url.netloc}"

    def connect(self, timeout: float) -> socket.socket:
        sock = socket.create_connection((self.host, self.port), timeout)
        try:
            sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            return self._secure(self._tls, sock) if self._tls else sock
        except BaseException as failure:
            if isinstance(failure, ssl.SSLError):
                self._session = None
            sock.close()
            raise

    def _secure(self, tls: ssl.SSLContext, sock: socket.socket) -> socket.socket:
        wrap = tls.wrap_socket
        if type(tls).__module__ == "ssl" and ssl.SSLContext.__module__.startswith("gevent"):
            # The context is older than gevent's patches, as with gunicorn --preload, and its own method would fail.
            tls.sslsocket_class = ssl.SSLSocket
            wrap = partial(ssl.SSLContext.wrap_socket, tls)
        return wrap(sock, server_hostname=self.host, session=self._session)

    def keep_session(self, sock: socket.socket) -> None:
        """Lets the next connection resume this TLS session. Its ticket arrives with the first response."""
        if isinstance(sock, ssl.SSLSocket):
            self._session = sock.session or self._session


def hang_up(sock: socket.socket) -> None:
    """Wakes a thread that reads, and ends the connection even if a forked process has a copy of it."""
    with suppress(OSError):
        # That of SSLSocket is not safe beside a reader. The socket may be older than gevent's patches.
        plain = _socket.socket if isinstance(sock, _socket.socket) else socket.socket
        plain.shutdown(sock, socket.SHUT_RDWR)
