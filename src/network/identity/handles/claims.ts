import type { Command } from '../../../actors/decider.ts';
import type { UserId } from '../../../events/ids.ts';
import type { CommandResult } from '../../../gateway/context.ts';
import { hasEverFederated } from '../../instance/members-only/federating.ts';
import type { NetworkServices } from '../../model/context.ts';
import type { NameState } from './queries.ts';

// No actor sees all names, so taking one has two steps:
//
// 1. The name is claimed in the stream that an account with this key would have, so claims and sign-ups compete for one stream.
// 2. The account records the change, if its `handleVersion` is still the one in the claim.
//
// A claim without its second step leads to nobody. Its account can complete it, and anyone else can replace it, after raising that account's
// version so that a late second step fails. Both steps state what the gateway saw, and are rejected if that has changed.

/** A request, the command line and a migration send their commands in different ways. */
export interface Claimer {
  readonly services: Pick<NetworkServices, 'database' | 'namespace' | 'systemStreams'>;
  send(userId: UserId, command: Command): Promise<CommandResult>;
}

/** The first step. Returns false if `name` is outdated. */
export async function claimName(claimer: Claimer, { nameId, isKey, claim }: NameState, userId: UserId, version: number): Promise<boolean> {
  if (claim?.isOpen) {
    if (claim.userId === userId) return claim.version === version;
    const voided = await claimer.send(claim.userId, { type: 'VoidHandleClaims', version: claim.version });
    if (!voided.accepted) return false;
  }
  return (await claimer.send(nameId, { type: 'ClaimHandle', userId, version, number: (claim?.number ?? 0) + 1, isKey })).accepted;
}

/** Other servers find accounts by name, and would hand one person's followers and messages to the name's next holder. */
export async function isForeignAddress({ services }: Claimer, { addressOwnerId }: NameState, userId: UserId): Promise<boolean> {
  return addressOwnerId !== null && addressOwnerId !== userId && hasEverFederated(services.systemStreams.log);
}
