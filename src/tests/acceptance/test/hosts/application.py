"""The web application of PythonHost, for WSGI and ASGI. It uses its client while it is imported, as before a fork."""

import asyncio
import os
from concurrent.futures import ThreadPoolExecutor

from selaras import AsyncSelaras, Selaras

NAME = os.environ["HOST_NAME"]
LOCKS, LARGE_SENDS = 8, 60
LARGE = "x" * 100_000
"""Together, these fill the buffers of a connection that is not read."""

client, async_client = Selaras(timeout=60), AsyncSelaras(timeout=60)


def side_by_side(works):
    with ThreadPoolExecutor(len(works)) as threads:
        return [it.result() for it in [threads.submit(work) for work in works]]


def send_under_lock():
    with client.lock(NAME, wait=60) as lock:
        client.send(NAME, 1, fence=lock.fence)


def run_job():
    worker = client.worker(f"{NAME}-jobs", lambda message: message.body * 2)
    assert client.submit(worker.queue, 21).result() == 42
    worker.stop()


def wsgi(request, start_response):
    sends = [lambda: client.send(NAME, LARGE if request["PATH_INFO"] == "/large" else 1)] * LARGE_SENDS
    side_by_side([*sends, *[send_under_lock] * LOCKS, run_job])
    start_response("200 OK", [("Content-Length", "0")])
    return []


async def send_under_lock_async():
    async with async_client.lock(NAME, wait=60) as lock:
        await async_client.send(NAME, 1, fence=lock.fence)


async def asgi(request, receive, send):
    sends = [async_client.send(NAME, LARGE if request["path"] == "/large" else 1) for _ in range(LARGE_SENDS)]
    await asyncio.gather(*sends, *[send_under_lock_async() for _ in range(LOCKS)], asyncio.to_thread(run_job))
    await send({"type": "http.response.start", "status": 200})
    await send({"type": "http.response.body"})


side_by_side([lambda: client.send(f"{NAME}-start", 1)] * 8)
