import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { NetworkServices } from '../../../model/context.ts';
import { live } from '../../../model/sql/live-schema.ts';

// Mastodon deletes an account 30 days after it first sees `suspended: true`, and ignores every later Update. Repeating the flag does not restart
// that timer. No suspension is therefore announced for so long.

/** An entry of the moderation record that may begin, change or lift a suspension. */
interface Step {
  readonly at: number;
  readonly suspends: boolean;
  readonly restores: boolean;
  readonly decisionId: string | null;
}

/** Whether other servers are told that this suspended user is suspended. */
export async function isAnnounced(services: NetworkServices, userId: UserId): Promise<boolean> {
  return services.clock.now() < (await findEndOfAnnouncement(services, userId));
}

/** In milliseconds since the epoch. */
export async function findEndOfAnnouncement({ database }: NetworkServices, userId: UserId): Promise<number> {
  const steps = await database.query<Step>({
    name: 'suspension-steps',
    text: `select at::float8, 'SUSPEND' = any(measures) as suspends, 'RESTORE' = any(measures) as restores, decision_id as "decisionId"
      from ${live}.mod_record where user_id = $1 and (kind in ('ENDED', 'APPEAL_GRANTED') or measures && '{SUSPEND,RESTORE}') order by place`,
    values: [userId],
  });
  return endOfAnnouncement(steps);
}

function endOfAnnouncement(steps: readonly Step[]): number {
  let current: Step | undefined;
  let [since, liftedAt] = [0, -Infinity];
  for (const step of steps) {
    if (step.suspends) {
      // A server may have missed a short break, because an Update carries the state at the time of its delivery.
      if (current === undefined && step.at - liftedAt >= limits.suspensionBreakMsMin) since = step.at;
      current = step;
    } else if (current && (step.restores || step.decisionId === current.decisionId)) [current, liftedAt] = [undefined, step.at];
  }
  return since + limits.suspensionAnnouncedMsMax;
}
