import { escaped } from './chart.ts';
import type { LabResult } from './run.ts';

const width = 860;

/** Draws the servers at the top, the groups of clients at the bottom, and the links between them. */
export function drawTopology({ network: { hosts, links, emulation } }: LabResult): string {
  const servers = hosts.filter(({ role }) => role !== 'client');
  const clients = hosts.filter(({ role }) => role === 'client');
  const linkOf = (host: string) => links.find(({ from, to }) => from === host || to === host);
  const switchNameOf = (host: string): string => {
    const link = linkOf(host);
    return link === undefined ? 'loopback' : link.from === host ? link.to : link.from;
  };
  const groups = new Map<string, string[]>();
  for (const { name } of clients) groups.set(switchNameOf(name), [...(groups.get(switchNameOf(name)) ?? []), name]);
  const middle = width / 2;
  const boxes = servers.map(({ name }, index) => {
    const x = ((index + 0.5) * width) / servers.length;
    const boxWidth = Math.min(110, width / servers.length - 6);
    return `<path class="grid" d="M${x} 44L${middle} 96"/><rect class="host" x="${x - boxWidth / 2}" y="14" width="${boxWidth}" height="30" rx="6"/><text x="${x}" y="33" text-anchor="middle">${escaped(name)}</text>`;
  });
  const dots = [...groups.values()].map((group, index) => {
    const x = ((index + 0.5) * width) / groups.size;
    const each = group.map(
      (_, number) =>
        `<circle class="client" cx="${x + ((number % 5) - (Math.min(group.length, 5) - 1) / 2) * 7}" cy="${168 + Math.floor(number / 5) * 7}" r="2.6"/>`,
    );
    return `<path class="grid" d="M${middle} 112L${x} 152"/><rect class="switch" x="${x - 8}" y="150" width="16" height="6" rx="2"/>${each.join('')}`;
  });
  const shape = clients[0] && linkOf(clients[0].name)?.shape;
  const caption = shape
    ? `each client link has ${shape.mbit} Mbit/s, ${shape.delay_ms} ms delay and ${shape.loss}% loss per direction`
    : 'all on the loopback';
  const rows = Math.max(1, ...[...groups.values()].map((group) => Math.ceil(group.length / 5)));
  return `<figure><figcaption>Topology <span>${clients.length} client hosts; ${escaped(caption)}${emulation === 'none' ? '' : `, emulated by ${emulation}`}</span></figcaption>
<svg viewBox="0 0 ${width} ${176 + rows * 7}" role="img" aria-label="Topology">${boxes.join('')}
<rect class="switch" x="${middle - 40}" y="96" width="80" height="16" rx="4"/>${dots.join('')}</svg></figure>`;
}
