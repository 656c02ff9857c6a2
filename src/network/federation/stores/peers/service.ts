import { parseDomain, toDomainSearch } from '../../../../text/domain-rule.ts';
import { authorizeOperator, type Caller } from '../../../identity/roles/caller.ts';
import type { Context } from '../../../model/context.ts';
import { fail, type Result } from '../../../model/result.ts';
import { loadRules } from '../domains/service.ts';
import { isFederating } from '../../server/services.ts';
import { findPeers, findServers, makeDue, type PeerRow } from './queries.ts';

export type Peer = PeerRow & { readonly suspended: boolean };

export async function listPeers(caller: Caller, search: string): Promise<readonly Peer[]> {
  authorizeOperator(caller);
  const [peers, rules] = await Promise.all([findPeers(caller.services.database, toDomainSearch(search)), loadRules(caller)]);
  return peers.map((peer) => ({ ...peer, suspended: !rules.allows(peer.host) }));
}

/** Without a host, it retries all servers. */
export async function retryDeliveries(caller: Caller, input: string | null): Promise<Result<{ servers: number }>> {
  authorizeOperator(caller);
  const host = input === null ? null : parseDomain(input);
  if (host === undefined) return fail('domain-invalid', 'host');
  return { ok: true, servers: await makeDue(caller.services.database, host) };
}

/** This list is public, as on Mastodon. It omits suspended servers. */
export async function listKnownServers({ services }: Context): Promise<string[]> {
  if (!isFederating(services)) return [];
  return (await findServers(services.database)).filter((host) => services.federation.domains.allows(host));
}
