import { live } from '../model/sql/live-schema.ts';

/** SQL expression on a `reports` row: the log position before which the reporter could read the post's versions. */
export const reportCutoff = `least(reports.place, (select edit.place from ${live}.post_edits edit
  where edit.post_id = reports.post_id and reports.last_version is not null order by edit.place offset reports.last_version limit 1))`;

/** SQL condition: the `reports` row was open when the decision in the `mod_record` row `entry` was made, and belongs to its case. */
export const isReportOfDecision = `reports.user_id = entry.user_id and reports.post_id is not distinct from entry.post_id
  and reports.place < entry.place and (reports.closed_place is null or reports.closed_place >= entry.place)`;
