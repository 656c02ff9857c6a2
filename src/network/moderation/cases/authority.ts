import type { UserId } from '../../../events/ids.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import type { NetworkServices } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { DecisionId } from '../decisions/events.ts';
import { serverKeyModerator } from '../../model/values/server-key-moderator.ts';
import { findStaff } from '../../identity/roles/roles.ts';
import { isChannel } from '../../model/values/channel.ts';
import { managersOfAppeal } from '../channel-cases/concerned.ts';

// These rules say which staff members may review or overturn an earlier decision.

type Services = Pick<NetworkServices, 'database' | 'operators'>;

export interface AppealAuthority {
  readonly userId: UserId;
  readonly decisionId: DecisionId;
  /** Why the viewer may not decide this appeal. Undefined if they may. */
  readonly refusal: 'operators-only' | 'suspended-by-operator' | 'own-decision' | 'manages-channel' | undefined;
}

interface OpenAppeal extends Omit<AppealAuthority, 'refusal'> {
  readonly decidedBy: UserId | null;
  readonly isByStaff: boolean;
  /** Empty for a user's appeal. */
  readonly managerIds: readonly UserId[];
  readonly liftsOperatorSuspension: boolean | null;
}

/** SQL for the id of the user's current suspension if an operator (`$1`) or the command line imposed it, or else null. */
const operatorSuspension = (user: string): string => `(
  select case when by_id is null or by_id = any($1::uuid[]) then suspension.decision_id end
  from ${live}.mod_record suspension join ${live}.absences using (user_id)
  where suspension.user_id = ${user} and state = 'suspended' and 'SUSPEND' = any(measures) order by suspension.place desc limit 1)`;

/** A moderator can neither lift an operator's suspension nor replace it with one that ends sooner. */
export async function hasSuspensionAuthority({ database, operators }: Services, viewer: UserId, user: UserId): Promise<boolean> {
  if (operators.named.includes(viewer)) return true;
  const [found] = await database.query<{ allowed: boolean }>({
    text: `select ${operatorSuspension('$2')} is null as allowed`,
    values: [plainArray(operators.named), user],
  });
  return found!.allowed;
}

/** Checks the open appeals of `user`, or by default those of everyone but the viewer. */
export async function checkOpenAppeals(services: Services, viewer: UserId, user: UserId | null = null): Promise<AppealAuthority[]> {
  const operators = services.operators.named;
  const appeals = await services.database.query<OpenAppeal>({
    text: `select user_id as "userId", decision_id as "decisionId",
        (select by_id from ${live}.mod_record entry
          where (entry.user_id, entry.decision_id, kind) = (appeal.user_id, appeal.decision_id, 'DECISION') limit 1) as "decidedBy",
        user_id = any($1::uuid[]) or user_id in (select user_id from ${live}.moderators) as "isByStaff",
        ${managersOfAppeal}::text[] as "managerIds",
        not ${isChannel('user_id')} and decision_id = ${operatorSuspension('appeal.user_id')} as "liftsOperatorSuspension"
      from ${live}.open_appeals appeal where user_id <> $2 and ${user === null ? 'true' : 'user_id = $3'}`,
    values: [plainArray(operators), viewer, ...(user === null ? [] : [user])],
  });
  if (appeals.length === 0) return [];
  const staff = await findStaff(services);
  return appeals.map((appeal) => ({ ...appeal, refusal: rejectionOf(appeal, viewer, staff, operators) }));
}

export async function findAppealRejection(
  services: Services,
  viewer: UserId,
  user: UserId,
  decisionId: DecisionId,
): Promise<AppealAuthority['refusal']> {
  return (await checkOpenAppeals(services, viewer, user)).find((appeal) => appeal.decisionId === decisionId)?.refusal;
}

function rejectionOf(
  appeal: OpenAppeal,
  viewer: UserId,
  staff: readonly UserId[],
  operators: readonly UserId[],
): AppealAuthority['refusal'] {
  const { userId, decidedBy, isByStaff, liftsOperatorSuspension, managerIds } = appeal;
  if (managerIds.includes(viewer)) return 'manages-channel';
  const isEligible = (member: UserId) => operators.includes(member) || !(isByStaff || liftsOperatorSuspension);
  if (!isEligible(viewer)) return isByStaff ? 'operators-only' : 'suspended-by-operator';
  // The key stands for all of a product's moderators, so only the product can keep them from reviewing their own decisions.
  if (viewer === serverKeyModerator) return undefined;
  const hasOtherReviewer = staff.some(
    (member) => member !== viewer && member !== userId && !managerIds.includes(member) && isEligible(member),
  );
  return decidedBy === viewer && hasOtherReviewer ? 'own-decision' : undefined;
}
