"""Acquires and releases locks."""

from __future__ import annotations

import os
import re
import socket
import sys
import threading
import uuid
from collections.abc import Callable
from contextlib import suppress
from typing import Any, TypedDict

from .._errors import LockLostError, LockTimeoutError, ProblemError, SelarasError, UnavailableError
from .._support.threads import Cancelled, Flag, log, now, require_threads, spawn
from .._transport.transport import Call, Series, Transport
from .._values import Duration, Fence, given, millis, seconds, segment
from .lease import LEASE_MIN_SECONDS, Lease, Leased, is_gone

_WAIT_MAX_SECONDS = 3600
_CLEAN_UP_SECONDS = 2


class LockOptions(TypedDict, total=False):
    wait: Duration
    lease: Duration
    shared: bool
    permits: int
    count: int


class _Renewals:
    """Renews the lease of one lock, on a thread of its own."""

    def __init__(self, transport: Transport, lease: Lease, call: Call) -> None:
        self._transport = transport
        self._call = call
        self._ended = Flag()
        self.lease = lease
        lease.listen(self._ended.set)

    def begin(self) -> bool:
        """Returns False if the lease has ended while the response was on its way."""
        if self.lease.is_stale():
            try:
                self._renew(None, None)
            except ProblemError as refusal:
                if is_gone(refusal):
                    return False
                raise
            if self.lease.left() <= 0:
                return False
        spawn("lease", self._keep)
        return True

    def end(self) -> bool:
        """Returns whether the lease was held until now."""
        was_held = self.lease.end()
        if was_held:
            self._ended.set()
        return was_held

    def _keep(self) -> None:
        lease, pause = self.lease, 0.0
        while not self._ended.wait(min(max(pause, lease.renewal_time() - now()), lease.left())) and lease.is_held():
            pause = lease.length / 30
            # The renewal can hang where no timeout reaches, in the resolver or in the function for the token.
            expiry = threading.Timer(lease.left() + 0.001, lease.is_held)
            try:
                with suppress(RuntimeError):  # the process can start no more threads
                    expiry.start()
                self._renew(lease.left(), self._ended)
            except Cancelled:
                return
            except Exception as failure:
                lease.note_failed_renewal(failure)
            finally:
                expiry.cancel()

    def _renew(self, timeout: float | None, cancel: Flag | None) -> None:
        sent = now()
        self._transport.send(self._call, timeout, cancel)
        self.lease.sent = sent


class HeldLock(Leased):
    """What locks have in common, for threads and for asyncio."""

    def __init__(self, lease: Lease, fence: Fence) -> None:
        super().__init__(lease)
        self.fence = fence
        self.resource = fence.resource
        self.token = fence.token

    def check(self) -> None:
        """Raises LockLostError unless the lock is held."""
        if not self.held:
            raise self._lease.loss()


class Lock(HeldLock):
    """A lock that was granted. It is renewed in the background until it is released or lost."""

    def __init__(self, transport: Transport, renewals: _Renewals, fence: Fence, lock_id: str) -> None:
        super().__init__(renewals.lease, fence)
        self._renewals = renewals
        self._transport = transport
        self._unreleased = [lock_id]

    def release(self) -> None:
        """Releases the lock, from any thread and only once. Raises LockLostError if it was lost before."""
        try:
            lock_id = self._unreleased.pop()
        except IndexError:
            return
        loss = None if self._renewals.end() else self._lease.loss()
        if self._lease.is_ours():
            timeout = max(_CLEAN_UP_SECONDS, min(self._lease.left(), self._transport.timeout))
            try:
                self._transport.send(Call("POST", "/unlock", {"lock_id": lock_id}), timeout, Flag())
            except SelarasError as failure:
                if failure.title == "not held":
                    loss = loss or self._lease.loss(str(failure))
                else:
                    log.warning("the lock %r will end with its lease: %s", self.resource, failure)
        if loss:
            raise loss


class LockBlock:
    """Acquires a lock for a with block. Each thread that enters it is another holder."""

    def __init__(self, acquire: Callable[[], Lock]) -> None:
        self._acquire = acquire
        self._locks: dict[int, list[Lock]] = {}

    def __enter__(self) -> Lock:
        lock = self._acquire()
        self._locks.setdefault(threading.get_ident(), []).append(lock)
        return lock

    def __exit__(self, kind: type[BaseException] | None, *failure: object) -> None:
        thread = threading.get_ident()
        if thread not in self._locks:  # a generator may end its block on another thread than the one that began it
            (thread,) = self._locks
        lock = self._locks[thread].pop()
        if not self._locks[thread]:
            del self._locks[thread]
        try:
            lock.release()
        except LockLostError:
            if kind is None:
                raise


def process_name(program: str | None) -> str:
    """Returns program@host:pid, by which operators know holders and consumers."""
    parts = (program or os.path.basename(sys.argv[0] if sys.argv else "") or "python", socket.gethostname())
    return "@".join(re.sub(r"[^A-Za-z0-9._-]", "_", part)[:64] for part in parts) + f":{os.getpid()}"


def acquire(
    transport: Transport,
    program: str | None,
    resource: str,
    *,
    wait: Duration = 10,
    lease: Duration = 30,
    shared: bool = False,
    permits: int | None = None,
    count: int | None = None,
) -> Lock:
    path, kind = _kind(resource, shared, permits, count)
    end = now() + seconds("wait", wait)
    length = seconds("lease", lease, LEASE_MIN_SECONDS)
    ttl = {"ttl_ms": millis("lease", length)}
    require_threads()  # nothing could renew the lock, or release it
    with transport.series() as series:
        while True:
            # Each request has a holder of its own, so that no other thread or late attempt shares its lock.
            holder = {"holder_id": f"{process_name(program)}/{uuid.uuid4().hex}"}
            sent = now()
            left = min(max(0, end - sent), _WAIT_MAX_SECONDS)
            request = Call("POST", path, {**kind, **holder, **ttl, "wait_ms": millis("wait", left)}, wait=left)
            try:
                grant = transport.send(request, series=series)
                renewal = Call("POST", "/lock/renew", {"lock_id": grant["lock_id"], **ttl}, needs_id=False)
                kept = _Renewals(transport, Lease(f"the lock {resource!r}", length, sent), renewal)
                if kept.begin():
                    return Lock(transport, kept, Fence(resource, grant["fencing_token"]), grant["lock_id"])
            except LockTimeoutError:
                if now() >= end:
                    raise
            except UnavailableError as failure:
                # A wait that was repeated at another node begins anew there, and so can outlast its call.
                is_refused = _abandon(transport, series, {"resource_id": resource, **holder})
                if now() < end:
                    continue
                if is_refused and left > 0:
                    raise LockTimeoutError(f"the lock {resource!r} was not granted in time") from failure
                raise
            except BaseException as failure:
                if not isinstance(failure, ProblemError) or failure.may_have_been_applied:
                    _abandon(transport, series, {"resource_id": resource, **holder})
                raise
            else:
                _abandon(transport, series, {"resource_id": resource, **holder})
                if now() >= end:
                    raise LockTimeoutError(f"the lock {resource!r} had ended when its grant arrived")


def _kind(resource: str, shared: bool, permits: int | None, count: int | None) -> tuple[str, dict[str, Any]]:
    name = segment(resource)
    if permits is None and count is None:
        return "/lock", {"resource_id": resource, "lock_type": "shared" if shared else "exclusive"}
    if shared or permits is None:
        raise ValueError("a semaphore needs permits, and cannot be shared")
    return f"/semaphore/{name}", given(permits=permits, count=count)


def _abandon(transport: Transport, series: Series, holder: dict[str, str]) -> bool:
    """Releases a lock that may have been granted unseen. The next id of the series also ends its wait.

    Returns True if the cluster says that the lock was not granted.
    """
    try:
        transport.send(Call("POST", "/unlock", holder), _CLEAN_UP_SECONDS, Flag(), series)
    except SelarasError as failure:
        return failure.title == "not held"
    return False
