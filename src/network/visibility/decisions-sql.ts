import { limits } from '../../config/limits.ts';
import { live } from '../model/sql/live-schema.ts';
import { strikeMeasures } from '../model/values/strikes.ts';
import { isDeleted, isLimited } from './accounts-sql.ts';

// SQL expressions on `entry`, a row of `mod_record`.

const later = `from ${live}.mod_record later
  where (later.user_id, later.decision_id) = (entry.user_id, entry.decision_id) and later.place > entry.place`;

/** Command-line suspensions share one id, so an appeal belongs to the latest suspension before it. */
export const appealStatusSql = `select case later.kind when 'APPEAL_GRANTED' then 'GRANTED' when 'APPEAL_DECLINED' then 'DECLINED' else
    (select 'OPEN' from ${live}.open_appeals where (open_appeals.user_id, open_appeals.place) = (later.user_id, later.place)) end
  ${later} and entry.kind = 'DECISION' and later.kind like 'APPEAL%' and later.place < all (select later.place ${later} and later.kind = 'DECISION')
  order by later.place desc limit 1`;

const isLatestTo = (
  measure: 'LIMIT' | 'SUSPEND',
): string => `'${measure}' = any(entry.measures) and not exists (select from ${live}.mod_record later
  where later.user_id = entry.user_id and later.place > entry.place and '${measure}' = any(later.measures))`;

/** A limit or suspension belongs to the latest decision that imposed it. */
export const isInEffect = `((${isLatestTo('LIMIT')} and ${isLimited('entry.user_id')})
  or (${isLatestTo('SUSPEND')} and exists (select from ${live}.absences where absences.user_id = entry.user_id and state = 'suspended')))`;

/**
 * SQL condition on `entry`: it is a moderator's decision whose appeal is open, or still possible at `now`, which is an SQL expression for
 * milliseconds since the epoch. See `appealDeadline`.
 */
export const isContestable = (now: string): string => `(entry.kind = 'DECISION' and entry.by_id is not null
  and entry.measures && '{${strikeMeasures.join()}}' and not ${isDeleted('entry.user_id')}
  and coalesce((${appealStatusSql}) = 'OPEN',
    ${now} < entry.at + ${limits.appealDays * 86_400_000} or ((entry.until is null or ${now} < entry.until) and ${isInEffect})))`;
