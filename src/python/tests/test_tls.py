import ssl
import subprocess
import threading

import pytest
from conftest import CONSUME, EMPTY, HANG_UP, SEND, stored

from selaras import Selaras, UnavailableError


def self_signed(certificate, key):
    command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -days 1"
    extensions = "-addext subjectAltName=IP:127.0.0.1 -addext keyUsage=digitalSignature,keyCertSign"
    files = ["-out", certificate, "-keyout", key]
    subprocess.run([*command.split(), *extensions.split(), *files], check=True, capture_output=True)


@pytest.fixture
def authority(node, tmp_path):
    """Lets the node speak TLS, and returns the file of its certificate."""
    certificate, key = tmp_path / "ca.crt", tmp_path / "key"
    self_signed(certificate, key)
    node.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    node.tls.load_cert_chain(certificate, key)
    return certificate


def test_bundle_may_have_comments_beyond_ascii(node, authority):
    authority.write_bytes("# Főtanúsítvány\n".encode() + authority.read_bytes())
    node.on(SEND, stored())
    assert Selaras(f"https://{node.address}", authority=authority).send("q", 1) == "id-1"


@pytest.mark.parametrize("order", [1, -1])
def test_bundle_may_have_several_authorities(node, authority, tmp_path, order):
    other = tmp_path / "other.crt"
    self_signed(other, tmp_path / "other.key")
    authority.write_text("".join([other.read_text(), authority.read_text()][::order]))
    node.on(SEND, stored())
    assert Selaras(f"https://{node.address}", authority=authority).send("q", 1) == "id-1"


def test_worker_that_trusts_no_node_ends_the_run(node, authority):
    node.on(CONSUME, EMPTY)
    client = Selaras([f"https://{node.address}"] * 3)
    client.worker("q", print)
    with pytest.raises(UnavailableError, match=r"certificate is not trusted.*SELARAS_AUTHORITY"):
        client.run()


def test_next_connection_resumes_the_session(node, authority):
    node.on(SEND, HANG_UP, stored())
    with Selaras(f"https://{node.address}", authority=authority, timeout=20) as client:
        client.send("q", 1)
    assert node.tls.session_stats()["hits"] >= 1


def test_long_wait_over_http_notices_a_silent_node(node, authority, monkeypatch):
    monkeypatch.setattr("selaras._transport.node._PROBE_SECONDS", 0.1)
    end = threading.Event()
    node.on("/health/live", lambda: end.wait(60) and {})
    node.on("/semaphore/s", lambda: end.wait(60) and {}, {"granted": True})
    with Selaras(f"https://{node.address}", authority=authority) as client:
        assert client.call("POST", "/semaphore/s", wait=3600)["granted"]
    end.set()


def test_missing_authority_is_named(tmp_path):
    with pytest.raises(FileNotFoundError, match="nowhere"):
        Selaras(authority=tmp_path / "nowhere")
