import { t } from '../base/texts.ts';
import type { Node } from './metrics.ts';
import { hueOf } from './format.ts';

const shardCount = 256;
const roleLabels: Readonly<Record<string, string>> = {
  gateway: t('dashboard.latency.gateway'),
  projections: t('dashboard.nodes.projections'),
};
const phaseLabels: Readonly<Record<string, string>> = { joining: t('dashboard.nodes.joining'), leaving: t('dashboard.nodes.leaving') };

/** A node that is gone keeps its place for so long: it may come again, and nothing jumps. */
const missedMs = 30_000;
const seen = new Map<string, { readonly node: Node; readonly at: number }>();

/** By name, with those that are missed. */
function withMissed(nodes: readonly Node[]): (Node & { readonly isGone: boolean })[] {
  const now = Date.now();
  for (const node of nodes) seen.set(node.name, { node, at: now });
  for (const [name, { at }] of seen) if (now - at > missedMs) seen.delete(name);
  const here = new Set(nodes.map(({ name }) => name));
  const missed = [...seen.values()].filter(({ node }) => !here.has(node.name)).map(({ node }) => ({ ...node, isGone: true }));
  return [...nodes.map((node) => ({ ...node, isGone: false })), ...missed].toSorted((a, b) =>
    a.name.localeCompare(b.name, 'en', { numeric: true }),
  );
}

function doingOf({ isGone, name, roles, activeActors }: Node & { readonly isGone: boolean }): string {
  if (isGone) return t('dashboard.nodes.offline');
  if (roles.includes('actors')) return t('dashboard.nodes.actors', { count: activeActors });
  // As `starling cluster` names them: `gateway-1`.
  return roles.length === 1 && name.startsWith(roles[0]!) ? '' : roles.map((role) => roleLabels[role] ?? role).join(', ');
}

/** Who serves whom: each square is a 256th of all users, in the colour of its node. */
export function Nodes({ nodes }: { readonly nodes: readonly Node[] }) {
  const sorted = withMissed(nodes);
  const owners = new Map(nodes.flatMap((node) => node.shards.map((shard) => [shard, node.name] as const)));
  return (
    <section class="card nodes">
      <h2>{t('dashboard.nodes.title')}</h2>
      <ul class="list">
        {sorted.map((node) => (
          <li key={node.id} class={node.isGone ? 'gone' : node.shards.length > 0 ? 'owner' : ''} style={{ '--hue': hueOf(node.name) }}>
            <b translate={false}>{node.name}</b>
            <span class="soft">
              {node.pid !== null && t('dashboard.nodes.pid', { id: String(node.pid) })}
              {node.phase !== 'serving' && ` · ${phaseLabels[node.phase] ?? node.phase}`}
            </span>
            <span class="does">{doingOf(node)}</span>
          </li>
        ))}
      </ul>
      <div class="shards" role="img" aria-label={t('dashboard.nodes.shardsAssigned', { served: owners.size, all: shardCount })}>
        {Array.from({ length: shardCount }, (_, shard) => {
          const owner = owners.get(shard);
          // One that gets another owner is drawn anew, so that it can be seen to move.
          return (
            <i
              key={`${shard} ${owner}`}
              class={owner === undefined ? 'free' : ''}
              style={owner === undefined ? {} : { '--hue': hueOf(owner) }}
            />
          );
        })}
      </div>
      <p class="soft">{t('dashboard.nodes.legend', { all: shardCount })}</p>
    </section>
  );
}
