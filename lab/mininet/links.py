"""Links with bandwidth, delay, jitter and loss: by netem where the kernel has it and there is no jitter, else by a small program of our own.

Mininet's own TCLink goes on without a word where the kernel has no netem, and then there is no delay and no loss.
"""

import os
import subprocess
import tempfile
from pathlib import Path

from mininet.link import Intf, Link
from mininet.util import quietRun

SOURCE = Path(__file__).with_name("relay.c")


def has_netem() -> bool:
    """In this network namespace, which is private."""
    tried = subprocess.run(["tc", "qdisc", "add", "dev", "lo", "root", "netem", "delay", "1ms"], capture_output=True, check=False)
    quietRun("tc qdisc del dev lo root")
    return tried.returncode == 0


class Relay:  # pylint: disable=too-few-public-methods
    """The program that carries the frames of all links."""

    def __init__(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            program = os.path.join(folder, "relay")
            subprocess.run(["cc", "-O2", "-o", program, str(SOURCE)], check=True)
            # pylint: disable=consider-using-with
            self._process = subprocess.Popen([program], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
            self.tell("cut none 0", may_fail=True)
        # Wires do not wait for a processor, however busy the servers and clients are.
        try:
            os.sched_setscheduler(self._process.pid, os.SCHED_RR, os.sched_param(1))
        except OSError:
            os.setpriority(os.PRIO_PROCESS, self._process.pid, -20)

    def tell(self, command: str, may_fail: bool = False) -> None:
        assert self._process.stdin and self._process.stdout
        self._process.stdin.write(command + "\n")
        self._process.stdin.flush()
        answer = self._process.stdout.readline().strip()
        if answer != "ok" and not may_fail:
            raise RuntimeError(f"the relay of links refused '{command}': {answer or 'it ended'}")


class LabLink(Link):
    """A link that is shaped after it was made, and again at any time."""

    relay: Relay | None = None

    def __init__(self, node1, node2, shape=None, **params) -> None:
        # Devices of the relay are made in the root namespace and moved.
        super().__init__(node1, node2, fast=self.relay is None, **params)
        self.cuts = {self.intf1: False, self.intf2: False}
        self.wanted = shape
        self.shape(shape)

    @classmethod
    def makeIntfPair(cls, intfname1, intfname2, *args, **kwargs):  # pylint: disable=arguments-differ,invalid-name,signature-differs
        if cls.relay is None:
            return super().makeIntfPair(intfname1, intfname2, *args, **kwargs)
        return cls.relay.tell(f"link {intfname1} {intfname2}")

    def shape(self, wanted: dict) -> None:
        self.wanted = wanted
        for intf in (self.intf1, self.intf2):
            self._apply(intf)

    def cut(self, intf: Intf, is_cut: bool) -> None:
        """Frames that leave the interface vanish, and nobody is told."""
        self.cuts[intf] = is_cut
        self._apply(intf)

    def _apply(self, intf: Intf) -> None:
        wanted = self.wanted
        if self.relay is not None:
            numbers = [wanted["delay_ms"] * 1e3, wanted["jitter_ms"] * 1e3, wanted["loss"] * 1e4, wanted["mbit"] * 1e6]
            self.relay.tell(f"shape {intf.name} {' '.join(str(int(number)) for number in numbers)}")
            self.relay.tell(f"cut {intf.name} {int(self.cuts[intf])}")
            return
        loss = 100 if self.cuts[intf] else wanted["loss"]
        done = intf.node.cmd(
            f"tc qdisc replace dev {intf.name} root netem delay {wanted['delay_ms']}ms"
            f" loss {loss}% rate {wanted['mbit']}mbit limit 1000"
        )
        if done.strip():
            raise RuntimeError(f"{intf.name} cannot be shaped: {done.strip()}")
