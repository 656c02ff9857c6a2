"""Links with bandwidth, delay, jitter and loss. Uses netem if it is available and there is no jitter, and otherwise relay.c.

Mininet's TCLink is not used, because it silently applies no delay or loss if the kernel lacks netem.
"""

import os
import subprocess
import tempfile
from pathlib import Path

from mininet.link import Intf, Link
from mininet.util import quietRun

SOURCE = Path(__file__).with_name("relay.c")


def has_netem() -> bool:
    """Probes the loopback interface of the lab's private network namespace."""
    tried = subprocess.run(["tc", "qdisc", "add", "dev", "lo", "root", "netem", "delay", "1ms"], capture_output=True, check=False)
    quietRun("tc qdisc del dev lo root")
    return tried.returncode == 0


class Relay:  # pylint: disable=too-few-public-methods
    """The process that forwards the frames of all links."""

    def __init__(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            program = os.path.join(folder, "relay")
            subprocess.run(["cc", "-O2", "-o", program, str(SOURCE)], check=True)
            # pylint: disable=consider-using-with
            self._process = subprocess.Popen([program], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
            self.send("cut none 0", may_fail=True)
        # Use real-time priority, so that busy servers and clients do not delay the links.
        try:
            os.sched_setscheduler(self._process.pid, os.SCHED_RR, os.sched_param(1))
        except OSError:
            os.setpriority(os.PRIO_PROCESS, self._process.pid, -20)

    def send(self, command: str, may_fail: bool = False) -> None:
        assert self._process.stdin and self._process.stdout
        self._process.stdin.write(command + "\n")
        self._process.stdin.flush()
        reply = self._process.stdout.readline().strip()
        if reply != "ok" and not may_fail:
            raise RuntimeError(f"the link relay rejected '{command}': {reply or 'it exited'}")


class LabLink(Link):
    """A link whose traffic shaping can be changed at any time."""

    relay: Relay | None = None

    def __init__(self, node1, node2, shape=None, **params) -> None:
        # The relay's devices are created in the root namespace and then moved.
        super().__init__(node1, node2, fast=self.relay is None, **params)
        self.cuts = {self.intf1: False, self.intf2: False}
        self.config = shape
        self.shape(shape)

    @classmethod
    def makeIntfPair(cls, intfname1, intfname2, *args, **kwargs):  # pylint: disable=arguments-differ,invalid-name,signature-differs
        if cls.relay is None:
            return super().makeIntfPair(intfname1, intfname2, *args, **kwargs)
        return cls.relay.send(f"link {intfname1} {intfname2}")

    def shape(self, config: dict) -> None:
        self.config = config
        for intf in (self.intf1, self.intf2):
            self._apply(intf)

    def cut(self, intf: Intf, is_cut: bool) -> None:
        """Silently drops the frames that leave the interface."""
        self.cuts[intf] = is_cut
        self._apply(intf)

    def _apply(self, intf: Intf) -> None:
        config = self.config
        if self.relay is not None:
            numbers = [config["delay_ms"] * 1e3, config["jitter_ms"] * 1e3, config["loss"] * 1e4, config["mbit"] * 1e6]
            self.relay.send(f"shape {intf.name} {' '.join(str(int(number)) for number in numbers)}")
            self.relay.send(f"cut {intf.name} {int(self.cuts[intf])}")
            return
        loss = 100 if self.cuts[intf] else config["loss"]
        done = intf.node.cmd(
            f"tc qdisc replace dev {intf.name} root netem delay {config['delay_ms']}ms"
            f" loss {loss}% rate {config['mbit']}mbit limit 1000"
        )
        if done.strip():
            raise RuntimeError(f"{intf.name} cannot be shaped: {done.strip()}")
