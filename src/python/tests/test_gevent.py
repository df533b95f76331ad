"""The client in a process that gevent has patched."""

import pytest
from command import BOUND
from conftest import SEND, stored

pytest.importorskip("gevent")


def test_native_thread_pool_can_send_and_is_refused_a_lock(node, command):
    node.on(SEND, stored())
    (command.directory / "pooled.py").write_text(
        "from gevent import get_hub, monkey; monkey.patch_all()\n"
        "import selaras\n"
        "client = selaras.Selaras(timeout=60)\n"
        "def lock():\n"
        "    try: client.lock('l').__enter__()\n"
        "    except RuntimeError: client.send('q', 3)\n"
        "client.send('q', 1)\n"
        "get_hub().threadpool.apply(client.send, ('q', 2))\n"
        "get_hub().threadpool.apply(lock)\n"
        "client.send('q', 4)\n"
    )
    command.start("pooled")
    assert (command.process.wait(BOUND), node.messages_sent()) == (0, [1, 2, 3, 4])
