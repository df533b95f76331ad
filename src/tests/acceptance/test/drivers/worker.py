"""The Python workers of WorkerContractIT. RemoteHandlers describes what their handlers do."""

import asyncio
import json
import os
import select
import socket
import sys
import threading
import time
from collections.abc import Callable
from contextlib import closing
from typing import Any

from selaras import AsyncSelaras, AsyncWorker, Message, Selaras, Worker

QUEUE = os.environ["QUEUE"]
HANDLERS = int(os.environ["HANDLERS"])
LEASE = int(os.environ["LEASE_MS"]) / 1000
GRACE = int(os.environ["GRACE_MS"]) / 1000


def obey(instruction: bytes) -> str:
    """Returns the queue to send to, if any."""
    verb, _, argument = instruction.decode().strip().partition(" ")
    if verb == "fail":
        raise RuntimeError(argument)
    return argument


def print_health(worker: Worker | AsyncWorker) -> None:
    def watch() -> None:
        printed = None
        while True:
            if (healthy := worker.healthy) != printed:
                os.write(1, b"health: up\n" if healthy else b"health: down\n")
                printed = healthy
            time.sleep(0.1)

    threading.Thread(target=watch, daemon=True).start()


def start(selaras: Selaras | AsyncSelaras, handle: Callable[[Message], Any]) -> None:
    owner = selaras.pool(concurrency=HANDLERS) if "pool" in sys.argv else selaras
    print_health(owner.worker(QUEUE, handle, concurrency=HANDLERS, lease=LEASE))
    for queue, share in json.loads(os.environ["POOL"]).items():
        owner.worker(queue, handle, lease=LEASE, **share)


def with_threads() -> None:
    def handle(message: Message) -> None:
        port, label = message.body.split()
        with socket.create_connection(("127.0.0.1", int(port))) as test, test.makefile("rb") as lines:
            test.sendall(f"{label}\n".encode())
            # A thread cannot be interrupted, so a shutdown must cope with a handler that never checks.
            while not label.startswith(("stubborn", "unfinished")) and not select.select([test], [], [], 0.1)[0]:
                message.check()
            instruction = lines.readline()
        if queue := obey(instruction):
            selaras.send(queue, 1)

    selaras = Selaras()
    start(selaras, handle)
    selaras.run(GRACE)


async def read_line(reader: asyncio.StreamReader, is_stubborn: bool) -> bytes:
    while True:
        try:
            return await reader.readline()
        except asyncio.CancelledError:
            if not is_stubborn:
                raise


async def with_asyncio() -> None:
    async def handle(message: Message) -> None:
        port, label = message.body.split()
        reader, writer = await asyncio.open_connection("127.0.0.1", int(port))
        with closing(writer):
            writer.write(f"{label}\n".encode())
            instruction = await read_line(reader, label.startswith("stubborn"))
        if queue := obey(instruction):
            await selaras.send(queue, 1)

    selaras = AsyncSelaras()
    start(selaras, handle)
    await selaras.run(GRACE)


if sys.argv[1] == "asyncio":
    asyncio.run(with_asyncio())
else:
    with_threads()
