import { t } from '../base/texts.ts';
import type { Node } from './metrics.ts';
import { hueOf } from './format.ts';

const shardCount = 256;
const roleLabels: Readonly<Record<string, string>> = {
  gateway: t('dashboard.latency.gateway'),
  projections: t('dashboard.nodes.projections'),
};
const phaseLabels: Readonly<Record<string, string>> = { joining: t('dashboard.nodes.joining'), leaving: t('dashboard.nodes.leaving') };

/** How long an offline node stays in the list, so that the layout does not shift during a restart. */
const offlineShownMs = 30_000;
const lastSeen = new Map<string, { readonly node: Node; readonly at: number }>();

/** Adds the nodes that recently went offline, and sorts by name. */
function withOffline(nodes: readonly Node[]): (Node & { readonly isOffline: boolean })[] {
  const now = Date.now();
  for (const node of nodes) lastSeen.set(node.name, { node, at: now });
  for (const [name, { at }] of lastSeen) if (now - at > offlineShownMs) lastSeen.delete(name);
  const online = new Set(nodes.map(({ name }) => name));
  const offline = [...lastSeen.values()].filter(({ node }) => !online.has(node.name)).map(({ node }) => ({ ...node, isOffline: true }));
  return [...nodes.map((node) => ({ ...node, isOffline: false })), ...offline].toSorted((a, b) =>
    a.name.localeCompare(b.name, 'en', { numeric: true }),
  );
}

/** The owner of each shard when the page opened, or null once that has changed. */
const firstOwners = new Map<number, string | undefined | null>();

function hasMoved(shard: number, owner: string | undefined): boolean {
  firstOwners.set(shard, firstOwners.has(shard) && firstOwners.get(shard) !== owner ? null : owner);
  return firstOwners.get(shard) === null;
}

function statusOf({ isOffline, name, roles, activeActors }: Node & { readonly isOffline: boolean }): string {
  if (isOffline) return t('dashboard.nodes.offline');
  if (roles.includes('actors')) return t('dashboard.nodes.actors', { count: activeActors });
  // Omit a role that is already part of the name, as in `gateway-1`.
  return roles.length === 1 && name.startsWith(roles[0]!) ? '' : roles.map((role) => roleLabels[role] ?? role).join(', ');
}

/** Lists the nodes, and shows which node owns each shard. */
export function Nodes({ nodes }: { readonly nodes: readonly Node[] }) {
  const sorted = withOffline(nodes);
  const owners = new Map(nodes.flatMap((node) => node.shards.map((shard) => [shard, node.name] as const)));
  return (
    <section class="card nodes">
      <h2>{t('dashboard.nodes.title')}</h2>
      <ul class="list">
        {sorted.map((node) => (
          <li key={node.id} class={node.isOffline ? 'gone' : node.shards.length > 0 ? 'owner' : ''} style={{ '--hue': hueOf(node.name) }}>
            <b translate={false}>{node.name}</b>
            <span class="soft">
              {node.pid !== null && t('dashboard.nodes.pid', { id: String(node.pid) })}
              {node.phase !== 'serving' && ` · ${phaseLabels[node.phase] ?? node.phase}`}
            </span>
            <span class="status">{statusOf(node)}</span>
          </li>
        ))}
      </ul>
      <div class="shards" role="img" aria-label={t('dashboard.nodes.shardsAssigned', { served: owners.size, all: shardCount })}>
        {Array.from({ length: shardCount }, (_, shard) => {
          const owner = owners.get(shard);
          const isMoved = hasMoved(shard, owner);
          // The key includes the owner, so that a reassigned shard replays its animation.
          return (
            <i
              key={`${shard} ${owner}`}
              class={owner === undefined ? 'free' : isMoved ? 'moved' : ''}
              style={owner === undefined ? {} : { '--hue': hueOf(owner) }}
            />
          );
        })}
      </div>
      <p class="soft">{t('dashboard.nodes.legend', { all: shardCount })}</p>
    </section>
  );
}
