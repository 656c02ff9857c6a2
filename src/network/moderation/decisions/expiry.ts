import type { UserId } from '../../../events/ids.ts';
import { repeat } from '../../../platform/repeat.ts';
import type { NetworkServices } from '../../model/context.ts';
import { live } from '../../model/live-schema.ts';
import type { DecisionId } from './events.ts';
import { notifyUser, type NotificationServices } from './notify.ts';

type Services = NotificationServices & Pick<NetworkServices, 'database' | 'commands' | 'clock'>;

/** Ends limits and suspensions that have expired. Every gateway runs this, and the actor ignores all but the first command. */
export function startMeasureExpiry(services: Services): () => Promise<void> {
  const failure = 'could not lift expired limits and suspensions; retrying every minute';
  return repeat(services, { intervalMs: 60_000, failure }, (signal) => endExpiredMeasures(services, signal));
}

async function endExpiredMeasures(services: Services, signal: AbortSignal): Promise<void> {
  const { database, commands, clock } = services;
  const due = await database.query<{ user: UserId; decisionId: DecisionId }>({
    text: `select distinct user_id as "user", decision_id as "decisionId" from ${live}.terms where until <= $1`,
    values: [Math.floor(clock.now())],
  });
  for (const { user, decisionId } of due) {
    if (signal.aborted) return;
    const { reply } = await commands.send(user, { type: 'EndMeasures', decisionId });
    if (reply.outcome === 'accepted' && !reply.repeated) await notifyUser(services, user, { kind: 'ENDED' });
  }
}
