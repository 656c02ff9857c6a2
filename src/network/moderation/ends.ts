import type { UserId } from '../../events/ids.ts';
import type { NetworkServices } from '../context.ts';
import { live } from '../live-schema.ts';
import { isDeleted } from '../reports/queries.ts';
import type { DecisionId } from './events.ts';
import { tellPerson } from './tell.ts';
import type { Tellers } from './tell.ts';

const lookEveryMs = 60_000;

type Services = Tellers & Pick<NetworkServices, 'database' | 'commands' | 'clock'>;

/** Ends limits and suspensions whose time is up. Every gateway does: the actor takes the first. */
export function startEnds(services: Services): () => Promise<void> {
  const stopping = new AbortController();
  const { signal } = stopping;

  async function run(): Promise<void> {
    await services.clock.sleep(lookEveryMs, signal);
    while (!signal.aborted) {
      await endWhatIsDue(services, signal).catch((cause: unknown) =>
        services.logger.warn({ error: String(cause) }, 'limits and suspensions could not be ended: the next try is in a minute'),
      );
      await services.clock.sleep(lookEveryMs, signal);
    }
  }

  const running = run();
  return async () => {
    stopping.abort();
    await running;
  };
}

async function endWhatIsDue(services: Services, signal: AbortSignal): Promise<void> {
  const { database, commands, clock } = services;
  const due = await database.query<{ user: UserId; decisionId: DecisionId }>({
    text: `select distinct user_id as "user", decision_id as "decisionId" from ${live}.terms where until <= $1`,
    values: [Math.floor(clock.now())],
  });
  for (const { user, decisionId } of due) {
    if (signal.aborted) return;
    const { answer } = await commands.send(user, { type: 'EndMeasures', decisionId });
    if (answer.outcome === 'accepted' && !answer.repeated) await tellPerson(services, user, { kind: 'ENDED' });
  }
  await database.query({
    text: `with passes as (delete from starling.passes where until < now()), looks as (delete from starling.case_looks where until < now())
      delete from starling.standing_marks marks where ${isDeleted('marks.user_id')}`,
  });
}
