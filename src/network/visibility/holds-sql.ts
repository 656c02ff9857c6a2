import { live } from '../model/sql/live-schema.ts';
import { profileMeasures } from '../model/values/strikes.ts';
import { isContestable } from './decisions-sql.ts';
import { isReportOfDecision } from './reports-sql.ts';

// The rule for holds: content is kept for an open report, and for a decision whose appeal is open or still possible. It decides which
// images the sweeper keeps and staff see. `HoldTracker` applies it to the log for an erasure, which stops unless the two agree.
//
// `now` is an SQL expression for the time at which appeal deadlines are evaluated, in milliseconds since the epoch.

const databaseNow = 'extract(epoch from now()) * 1000';

/**
 * SQL query for what a decision was about: a post or message, or the profile if `post_id` is null, as it was just before `place`. That is
 * what its reports showed, or else the post at the time. If the decision changed the profile, it is also the profile at the time.
 */
export const subjectsOfDecision = `select reports.post_id, reports.place, true as is_reported from ${live}.reports where ${isReportOfDecision}
  union all select entry.post_id, entry.place, false
    where entry.post_id is not null and not exists (select from ${live}.reports where ${isReportOfDecision})
  union all select null, entry.place, false where entry.measures && '{${profileMeasures.join()}}'`;

/** SQL condition: a hold on the user's content meets `condition`. The row `hold` has the columns of `subjectsOfDecision`. */
function hasHold(user: string, condition: string, now: string): string {
  return `(exists (select from (select post_id, place, true as is_reported from ${live}.reports
      where reports.user_id = ${user} and closed_at is null) hold where ${condition})
    or exists (select from ${live}.mod_record entry, lateral (${subjectsOfDecision}) hold
      where entry.user_id = ${user} and ${condition} and ${isContestable(now)}))`;
}

/** SQL condition on a `reports` row: it belongs to a decision that can still be appealed. */
export const isHeldReport = `exists (select from ${live}.mod_record entry where ${isReportOfDecision} and ${isContestable(databaseNow)})`;

/** SQL condition: the author's post or message is held. */
export const isHeldPost = (author: string, post: string): string => hasHold(author, `hold.post_id = ${post}`, databaseNow);

/** SQL condition on a `picture_uses` row that has ended: the image is held. Images that a later edit added are not. */
export function isHeldImage(now = databaseNow): string {
  const wasShown = 'hold.place between picture_uses.place and picture_uses.ended';
  const isOfProfile = `hold.post_id is null and picture_uses.shown_by = picture_uses.owner and ${wasShown}`;
  // A post can be reported after it was deleted, and its link preview can be attached after the report.
  const isOfPost = `hold.post_id = picture_uses.shown_by and (hold.is_reported or picture_uses.ended >= hold.place)
    and not exists (select from ${live}.post_edits edit
      where edit.post_id = picture_uses.shown_by and edit.place between hold.place and picture_uses.place)`;
  return hasHold('picture_uses.owner', `((${isOfProfile}) or (${isOfPost}))`, now);
}
