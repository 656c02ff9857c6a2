"""The networks of the lab, as Mininet topologies.

They also work standalone:  mn --custom lab/mininet/topologies.py --topo tree,hosts=10
"""

from mininet.topo import Topo


def shape(mbit: float, delay_ms: float = 0, jitter_ms: float = 0, loss: float = 0) -> dict:
    """The traffic shaping of a link, in each direction. `loss` is a percentage."""
    return {"mbit": mbit, "delay_ms": delay_ms, "jitter_ms": jitter_ms, "loss": loss}


class LabTopo(Topo):
    """A topology of Starling servers and client hosts. Each host has a role."""

    def add_servers(self, switch: str, roles: dict, mbit: float) -> None:
        """`roles` gives the number of hosts per role, such as {"gateway": 4}."""
        for role, count in roles.items():
            for number in range(1, count + 1):
                name = self.addHost(f"{role}{number}", role=role)
                self.addLink(name, switch, shape=shape(mbit))

    def add_clients(self, switch: str, first: int, count: int, link: dict) -> None:
        for number in range(first, first + count):
            name = self.addHost(f"client{number}", role="client")
            self.addLink(name, switch, shape=link)


class Tree(LabTopo):
    """Servers on a core switch, and groups of clients on edge switches.

    `lines` lists client link settings, such as [{"delay_ms": 10, "loss": 1}, {}], assigned round-robin to the groups.
    """

    def build(  # pylint: disable=arguments-differ,too-many-arguments
        self,
        servers: dict | None = None,
        hosts: int = 100,
        cluster: int = 5,
        client_mbit: float = 7,
        server_mbit: float = 1000,
        delay_ms: float = 0,
        jitter_ms: float = 0,
        loss: float = 0,
        lines: list | None = None,
        **_: object,
    ) -> None:
        core = self.addSwitch("s1")
        self.add_servers(core, servers or {"gateway": 4, "db": 1}, server_mbit)
        for number, first in enumerate(range(1, hosts + 1, cluster)):
            switch = self.addSwitch(f"s{number + 2}")
            self.addLink(switch, core, shape=shape(server_mbit))
            line = {"delay_ms": delay_ms, "jitter_ms": jitter_ms, "loss": loss, **(lines[number % len(lines)] if lines else {})}
            self.add_clients(switch, first, min(cluster, hosts + 1 - first), shape(client_mbit, **line))


class TwoSites(LabTopo):
    """Two sites joined by one link. All servers are at the first site, except for half of the gateways."""

    def build(  # pylint: disable=arguments-differ,too-many-arguments
        self,
        servers: dict | None = None,
        hosts: int = 10,
        client_mbit: float = 100,
        server_mbit: float = 1000,
        delay_ms: float = 20,
        jitter_ms: float = 2,
        loss: float = 0,
        **_: object,
    ) -> None:
        sites = [self.addSwitch("s1"), self.addSwitch("s2")]
        self.addLink(sites[0], sites[1], shape=shape(100, delay_ms, jitter_ms, loss))
        roles = dict(servers or {"gateway": 2, "db": 1})
        gateways = roles.pop("gateway", 2)
        self.add_servers(sites[0], roles, server_mbit)
        for number in range(1, gateways + 1):
            site = sites[0] if number <= (gateways + 1) // 2 else sites[1]
            self.addLink(self.addHost(f"gateway{number}", role="gateway"), site, shape=shape(server_mbit))
        half = (hosts + 1) // 2
        self.add_clients(sites[0], 1, half, shape(client_mbit))
        self.add_clients(sites[1], half + 1, hosts - half, shape(client_mbit))


topos = {"tree": Tree, "two-sites": TwoSites}
