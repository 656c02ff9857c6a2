"""Runs a lab network and applies changes to it.

The argument is the network plan as JSON. Each line of standard input is a command, and each line of standard output is a reply.
The program exits when standard input closes. It must run in its own namespaces: see lab/own-process.ts.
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


def reply(message: dict) -> None:
    print(json.dumps(message), flush=True)


def describe(network: Mininet, topo) -> dict:
    hosts = [{"name": host.name, "role": topo.nodeInfo(host.name)["role"], "ip": host.IP(), "pid": host.pid} for host in network.hosts]
    links = [{"from": link.intf1.node.name, "to": link.intf2.node.name, "shape": link.config} for link in network.links]
    return {"hosts": hosts, "links": links, "emulation": "netem" if LabLink.relay is None else "relay"}


def fill_arp_tables(network: Mininet) -> None:
    """Adds static ARP entries, so that no lookup crosses a lossy link. Mininet's own method runs one command per pair."""
    with tempfile.NamedTemporaryFile("w") as file:
        file.writelines(f"neigh replace {host.IP()} lladdr {host.MAC()} dev DEVICE nud permanent\n" for host in network.hosts)
        file.flush()
        for host in network.hosts:
            host.cmd(f"sed s/DEVICE/{host.defaultIntf()}/ {file.name} | ip -force -batch -")


def links_of(network: Mininet, name: str) -> list:
    """Returns all links of a host or, for a name such as "s1-s2", the link between two switches."""
    first, _, second = name.partition("-")
    found = [link for link in network.links if {first, second or first} <= {link.intf1.node.name, link.intf2.node.name}]
    if not found:
        raise ValueError(f"there is no link at {name}")
    return found


def execute(network: Mininet, command: dict) -> None:
    for link in links_of(network, command["at"]):
        inner, outer = (link.intf1, link.intf2) if link.intf1.node.name == command["at"].partition("-")[0] else (link.intf2, link.intf1)
        match command["do"]:
            case "cut":
                # "from" drops the host's outgoing frames, and "to" drops its incoming frames.
                link.cut(inner, command["from"])
                link.cut(outer, command["to"])
            case "shape":
                link.shape({**link.config, **command["shape"]})
            case "down":
                outer.ifconfig("down")
            case "up":
                outer.ifconfig("up")
            case unknown:
                raise ValueError(f"unknown command {unknown}")


def main() -> None:
    config = json.loads(sys.argv[1])
    setLogLevel("error")
    # Mininet would otherwise change system-wide limits.
    mininet.net.fixLimits = lambda: None
    topo = topos[config["topology"]](**config["parameters"])
    # On a rate-limited link, netem keeps frames in order, so jitter would raise the mean delay above the configured value.
    has_jitter = any(info["shape"]["jitter_ms"] > 0 for _, _, info in topo.links(withInfo=True))
    if has_jitter or not has_netem():
        LabLink.relay = Relay()
    network = Mininet(topo=topo, controller=None, switch=LinuxBridge, link=LabLink, autoSetMacs=True)
    network.start()
    fill_arp_tables(network)
    for host in network.hosts:
        # BBR, where it is the default, hides loss.
        host.cmd("sysctl -qw net.ipv4.tcp_congestion_control=reno; ip link set lo up")
    reply(describe(network, topo))
    for line in sys.stdin:
        try:
            execute(network, json.loads(line))
            reply({"ok": True})
        except (KeyError, ValueError, RuntimeError) as error:
            reply({"error": str(error)})


if __name__ == "__main__":
    main()
