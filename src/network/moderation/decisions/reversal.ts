import type { UserId } from '../../../events/ids.ts';
import { findRole } from '../../identity/roles/roles.ts';
import type { NetworkServices } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { DecisionId } from './events.ts';
import { notifyOverruled, notifyReporters } from './notify.ts';

// A granted appeal reverses a decision. So does restoring its post, if the decision did nothing but remove it.

interface Reversal {
  /** The user or channel that the decision is about. */
  readonly userId: UserId;
  readonly decisionId: DecisionId;
  readonly by: UserId;
}

/** SQL for the log position at which the action on the row `reports` was reversed, or null. */
export const reversalPlace = `case when reports.outcome = 'ACTED' then (
  select min(later.place) from ${live}.mod_record decision, ${live}.mod_record later
  where decision.place = reports.closed_place and later.user_id = reports.user_id and later.place > reports.closed_place
    and (later.kind = 'APPEAL_GRANTED' and later.decision_id = decision.decision_id
      or later.kind = 'POST_RESTORED' and later.post_id = decision.post_id and decision.measures = '{DELETE}')) end`;

/** After a granted appeal, tells those who still rely on the decision: its reporters, and the moderator who made it. */
export async function announceReversal(services: NetworkServices, { userId, decisionId, by }: Reversal): Promise<void> {
  const [decision] = await services.database.query<{ moderator: UserId | null; reporters: UserId[] }>({
    text: `select by_id as moderator, array(select reporter_id::text from ${live}.reports
        where user_id = $1 and closed_place = decision.place) as reporters
      from ${live}.mod_record decision where user_id = $1 and decision_id = $2 and kind = 'DECISION' order by place desc limit 1`,
    values: [userId, decisionId],
  });
  if (decision === undefined) return;
  const { moderator, reporters } = decision;
  await notifyReporters(services, reporters, 'REVERSED');
  if (moderator && moderator !== by && (await findRole(services, moderator)) !== null) await notifyOverruled(services, moderator);
}
