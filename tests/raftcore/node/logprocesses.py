# SPDX-License-Identifier: MIT
"""Runs nodes of a replicated log as processes of log_process.cpp, for a test and a benchmark."""
import contextlib
import socket
import subprocess
import tempfile


class Processes(contextlib.ExitStack):
    def __init__(self, program, *options):
        super().__init__()
        self.program, self.options = program, options
        self.place = self.enter_context(tempfile.TemporaryDirectory())
        self.running, self.ports = {}, {}
        with contextlib.ExitStack() as stack:
            for number in range(1, 8):
                probe = stack.enter_context(socket.socket(type=socket.SOCK_DGRAM))
                probe.bind(("127.0.0.1", 0))
                self.ports[f"S{number}"] = probe.getsockname()[1]
        self.public_ports = self.ports

    def delay(self, microseconds):
        """From now on, the nodes that are started reach each other only after this time."""
        ports = self.launch("link", [self.program, "link", str(microseconds), *map(str, self.ports.values())])
        self.public_ports = dict(zip(self.ports, ports.split()))
        del self.running["link"]

    def start(self, name, members, *options):
        addresses = [f"{member}={(self.ports if member == name else self.public_ports)[member]}" for member in members]
        self.launch(name, [self.program, name, f"{name}.db", *addresses, *self.options, *options])

    def launch(self, name, command):
        self.running[name] = self.enter_context(
            subprocess.Popen(command, cwd=self.place, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        self.callback(self.running[name].kill)
        return self.reply(name)

    def kill(self, name):
        """Returns its command, and the replies that were not read yet."""
        process = self.running.pop(name)
        process.kill()
        process.wait()
        return process.args, process.stdout.read().split()

    def tell(self, name, command):
        print(command, file=self.running[name].stdin, flush=True)

    def reply(self, name):
        line = self.running[name].stdout.readline()
        if not line:
            raise EOFError(f"{name} has ended")
        return line.strip()

    def ask(self, name, command):
        self.tell(name, command)
        return self.reply(name)

    def finish(self, name):
        while self.reply(name) != "ok":
            pass

    def add(self, name, asked, *options):
        self.start(name, [*self.running, name], "join", *options)
        self.ask(asked, f"add {name} {self.public_ports[name]}")
