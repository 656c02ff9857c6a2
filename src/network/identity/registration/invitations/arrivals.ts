import { limits } from '../../../../config/limits.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { UserSql } from '../../../visibility/accounts-sql.ts';

/** An SQL condition: the event at `place` is in the commit that created the user's account from a member's invitation. */
export const isArrival = (user: UserSql, place: string): string => `exists (select from ${live}.inviters
  where inviters.user_id = ${user} and inviters.place / ${limits.eventsPerCommitMax} = ${place} / ${limits.eventsPerCommitMax} offset 0)`;
