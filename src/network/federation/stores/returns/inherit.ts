import type { Command } from '../../../../actors/decider.ts';
import { newTimedId, userIdOf } from '../../../../events/ids.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { AccountKey } from '../../../../platform/handle.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import type { DecisionId } from '../../../moderation/decisions/events.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import { readHistory, type AccountHistory } from './history.ts';
import { passOnBlocks } from './kept-blocks.ts';

/**
 * Gives an account that has returned the blocks, mutes, limit and suspension of its deleted predecessor, which is among `earlier`. It is safe to
 * repeat, and does nothing once the account has had its keys or its suspension, so that it never brings back what has been lifted since.
 */
export async function inheritRestrictions(services: FederatingServices, handle: AccountKey, earlier: readonly AccountKey[]): Promise<void> {
  const own = await readHistory(services, userIdOf(handle, services.namespace));
  if (own.hasHadKeys || own.hasBeenSuspended) return;
  for (const each of earlier.toReversed()) {
    const former = await readHistory(services, userIdOf(each, services.namespace));
    if (former.uriHash === own.uriHash) return inherit(services, own, former);
  }
}

async function inherit(services: FederatingServices, own: AccountHistory, former: AccountHistory): Promise<void> {
  const { clock, random } = services;
  const send = (command: Command) => sendCommand(contextFor(services, null), command, null, own.userId);
  await waitForLogTail(services);
  await passOnBlocks(services, former.userId, own.userId);
  for (const otherId of former.blocked) await send({ type: 'BlockUser', otherId });
  for (const measure of ['LIMIT', 'SUSPEND'] as const) {
    const decision = former.measures.get(measure);
    if (decision === null) await send({ type: 'SuspendAccount', byOperator: true });
    if (!decision || (decision.until ?? Infinity) <= clock.now()) continue;
    // Another request may be doing the same, and `seen` lets only one of them decide.
    const { measures, lastDecision } = await readHistory(services, own.userId);
    if (measures.has(measure)) continue;
    const { by, rule, words, until } = decision;
    const [decisionId, seen] = [newTimedId(clock, random) as DecisionId, lastDecision?.decisionId ?? null];
    await send({ type: 'Decide', decisionId, seen, by, rule, words, until, measures: [measure], postId: null, reportIds: [] });
  }
  await waitForLogTail(services);
}
