import asyncio
import json
import os
import sys

from asgiref.sync import sync_to_async
from django.core.cache import caches
from django.db import connection
from django.dispatch import receiver
from django.tasks import default_task_backend, signals, task
from tenants import tenant


@receiver([signals.task_enqueued, signals.task_started, signals.task_finished])
def announce(task_result, **ignored):
    print("signal", task_result.id, task_result.status, file=sys.stderr)


@task
def parse(text):
    return json.loads(text)


@task(takes_context=True, queue_name="mail")
def introduce(context):
    return context.task_result.id, context.attempt, tenant.get()


@task
def break_connection():
    connection.cursor().execute("select 1")
    connection.connection.close()


@task
async def break_connection_async():
    await sync_to_async(break_connection.func)()


@default_task_backend.client.task(queue="native")
async def native():
    await break_connection_async.func()


seen = set()


@task
async def surroundings():
    seen.update([asyncio.get_running_loop(), await sync_to_async(lambda: caches["default"])()])
    return len(seen), getattr(sys, "prepared_in", None) == os.getpid()


@task
async def wait():
    await asyncio.Event().wait()
