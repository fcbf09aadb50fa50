"""Sources of Gradle and Ruby, and repositories behind a real SSH server, go from source to a URL."""

from __future__ import annotations

import getpass
import shutil
import socket
import subprocess

import pytest

from tests.cluster.path.test_deploy import app, sources
from tests.support.build_sources import address_for_pods, run

__all__ = ["app", "sources"]
pytestmark = [pytest.mark.cluster, pytest.mark.slow, pytest.mark.timeout(600)]
GRADLE = {
    "settings.gradle": "include 'app'",
    "app/build.gradle": "plugins { id 'application' }\napplication { mainClass = 'Main' }",
    "app/src/main/java/Main.java": """import com.sun.net.httpserver.*;
public class Main { public static void main(String[] arguments) throws Exception {
  var address = new java.net.InetSocketAddress(Integer.parseInt(System.getenv("PORT")));
  HttpServer.create(address, 0, "/", HttpHandlers.of(200, new Headers(), "Hello")).start();
} }""",
}
RUBY = {
    ".ruby-version": "3.3\n",
    "Gemfile": 'gem "greeting", path: "greeting"\ngem "never", path: "never", group: :test',
    **{
        f"{name}/{name}.gemspec": f'Gem::Specification.new("{name}", "1") {{ |s| s.summary = s.author = "a" }}'
        for name in ("greeting", "never")
    },
    "greeting/lib/greeting.rb": 'TEXT = "Hello"',
    "never/lib/never.rb": "raise",
    "Procfile": "web: bundle exec ruby server.rb",
    "server.rb": """require "socket"; Bundler.require(:default, :test)
Socket.tcp_server_loop(ENV["PORT"]) do |one|
  one.write("HTTP/1.0 200 OK\\r\\n\\r\\n", TEXT) if one.gets("\\r\\n\\r\\n")
  one.close
end""",
}


@pytest.mark.parametrize("files", [GRADLE, RUBY], ids=["gradle", "ruby"])
def test_a_language_is_built_and_served(app, sources, name, files):
    sources.commit(name, files)
    app.deploy("--git", sources.url(name))
    app.shows("Hello")


@pytest.fixture
def ssh_server(tmp_path):
    """Yield the address of a server that has the key `host`, and lets the key `deploy` fetch."""
    for key in ("host", "deploy", "other"):
        run("ssh-keygen", "-qt", "ed25519", "-N", "", "-C", "", "-f", key, cwd=tmp_path)
    with socket.create_server((address_for_pods(), 0)) as free:
        host, port = free.getsockname()
    settings = {
        "ListenAddress": f"{host}:{port}", "HostKey": tmp_path / "host", "AuthorizedKeysFile": tmp_path / "deploy.pub",
        "AuthenticationMethods": "publickey", "StrictModes": "no", "PidFile": "none", "DisableForwarding": "yes",
        "ForceCommand": 'exec git shell -c "$SSH_ORIGINAL_COMMAND"',
    }  # fmt: skip
    (tmp_path / "config").write_text("".join(f"{name} {value}\n" for name, value in settings.items()))
    with subprocess.Popen([shutil.which("sshd"), "-Def", tmp_path / "config"]) as server:
        yield f"ssh://{getpass.getuser()}@{host}:{port}"
        server.terminate()


def test_a_deploy_key_reads_a_repository_once_the_host_is_known(aw, app, sources, ssh_server, tmp_path, name):
    def public(key):
        return (tmp_path / f"{key}.pub").read_text().strip()

    sources.commit("by-ssh", {"index.html": "Hello"})
    unknown = app.failure("--git", f"{ssh_server}{sources.folder('by-ssh')}", "--ssh-key", str(tmp_path / "other"))
    assert f"--host-key '{public('host')}'" in unknown["detail"]
    assert "has another key" in app.failure("--host-key", public("other"))["detail"]
    assert "does not accept the deploy key" in app.failure("--host-key", public("host"))["detail"]
    lines = (tmp_path / "deploy").read_text().splitlines()
    (tmp_path / "pasted").write_text(" ".join(lines))
    app.deploy("--ssh-key", str(tmp_path / "pasted"))
    app.shows("Hello")
    assert lines[2] not in app.log() + aw.run("services", "values", name)
    assert "cannot be polled" in str(aw.json("deployments", "on-push", name, "--poll", code=None))
