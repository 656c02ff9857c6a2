"""Runs a network of the lab, and changes it while it runs.

It is told what to build as JSON in its argument. Then each line of standard input is a command, and each line of standard output an answer.
It ends with its standard input. It must run in namespaces of its own: see lab/network.ts.
"""

import json
import sys
import tempfile

import mininet.net
from mininet.log import setLogLevel
from mininet.net import Mininet
from mininet.nodelib import LinuxBridge

from links import LabLink, Relay, has_netem
from topologies import topos


def answer(message: dict) -> None:
    print(json.dumps(message), flush=True)


def describe(network: Mininet, topo) -> dict:
    hosts = [{"name": host.name, "role": topo.nodeInfo(host.name)["role"], "ip": host.IP(), "pid": host.pid} for host in network.hosts]
    links = [{"from": link.intf1.node.name, "to": link.intf2.node.name, "shape": link.wanted} for link in network.links]
    return {"hosts": hosts, "links": links, "emulation": "netem" if LabLink.relay is None else "relay"}


def introduce(network: Mininet) -> None:
    """Tells each host the addresses of all, so that none has to ask on a bad line. Mininet's own way takes a command for each pair."""
    with tempfile.NamedTemporaryFile("w") as file:
        file.writelines(f"neigh replace {host.IP()} lladdr {host.MAC()} dev DEVICE nud permanent\n" for host in network.hosts)
        file.flush()
        for host in network.hosts:
            host.cmd(f"sed s/DEVICE/{host.defaultIntf()}/ {file.name} | ip -force -batch -")


def links_of(network: Mininet, name: str) -> list:
    """All links of a host; or, named "s1-s2", the one between two switches."""
    first, _, second = name.partition("-")
    found = [link for link in network.links if {first, second or first} <= {link.intf1.node.name, link.intf2.node.name}]
    if not found:
        raise ValueError(f"there is no link at {name}")
    return found


def carry_out(network: Mininet, command: dict) -> None:
    for link in links_of(network, command["at"]):
        inner, outer = (link.intf1, link.intf2) if link.intf1.node.name == command["at"].partition("-")[0] else (link.intf2, link.intf1)
        match command["do"]:
            case "cut":
                # From the host: what it sends vanishes. To it: what others send to it.
                link.cut(inner, command["from"])
                link.cut(outer, command["to"])
            case "shape":
                link.shape({**link.wanted, **command["shape"]})
            case "down":
                outer.ifconfig("down")
            case "up":
                outer.ifconfig("up")
            case unknown:
                raise ValueError(f"unknown command {unknown}")


def main() -> None:
    wanted = json.loads(sys.argv[1])
    setLogLevel("error")
    # Mininet would change limits of the whole machine.
    mininet.net.fixLimits = lambda: None
    topo = topos[wanted["topology"]](**wanted["parameters"])
    # With netem, frames of a link with a rate wait for earlier ones: jitter would make the mean delay longer than what was asked for.
    has_jitter = any(info["shape"]["jitter_ms"] > 0 for _, _, info in topo.links(withInfo=True))
    if has_jitter or not has_netem():
        LabLink.relay = Relay()
    network = Mininet(topo=topo, controller=None, switch=LinuxBridge, link=LabLink, autoSetMacs=True)
    network.start()
    introduce(network)
    for host in network.hosts:
        # BBR, where it is the default, hides loss.
        host.cmd("sysctl -qw net.ipv4.tcp_congestion_control=reno; ip link set lo up")
    answer(describe(network, topo))
    for line in sys.stdin:
        try:
            carry_out(network, json.loads(line))
            answer({"ok": True})
        except (KeyError, ValueError, RuntimeError) as error:
            answer({"error": str(error)})


if __name__ == "__main__":
    main()
