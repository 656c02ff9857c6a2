import type { InspectedNode } from '../application.ts';
import { readStatuses, withoutOptional } from '../read-side.ts';
import { storeFoldersOf } from '../storage.ts';
import { inspectSite, type Inspection } from './inspect-site.ts';

/** Inspects the site from one of its nodes. Never rejects. */
export function inspectNode(node: InspectedNode): Promise<Inspection> {
  const { log, readSide, clock } = node;
  return inspectSite({
    log,
    clock,
    database: readSide?.database,
    members: node.membership.members(),
    // Only gateways use the store.
    media: node.roles.includes('gateway') ? node.media : undefined,
    folders: storeFoldersOf(node),
    readStatuses: () => readStatuses(withoutOptional(readSide!), log),
    findOwnProblems: async () => (await node.ready()).details.problems ?? [],
    readDamage: () => node.damage.read(),
  });
}
