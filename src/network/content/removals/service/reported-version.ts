import { decisionOfRemoval, type Removal } from '../queries.ts';
import { readVersions, withPolls } from '../../edits/versions.ts';
import { isReportOfDecision, reportCutoff } from '../../../visibility/reports-sql.ts';
import type { EvidenceServices } from '../../../model/read-event.ts';
import { isErasedImage } from '../../../model/values/image.ts';
import { live } from '../../../model/sql/live-schema.ts';

const countReportedEdits = `select (select count(*)::int from ${live}.post_edits where post_id = $1 and place < cutoff) as count from (
    select max(${reportCutoff}) as cutoff from ${live}.post_removals removal, lateral ${decisionOfRemoval}, ${live}.reports
    where removal.post_id = $1 and ${isReportOfDecision}) reported
  where cutoff is not null`;

/**
 * Returns a post that staff have removed as they may read it. A report opens a private post only up to the version that was reported, and
 * removing the post must not reveal its later edits.
 */
export async function withReportedVersion(services: EvidenceServices, removal: Removal): Promise<Removal> {
  if (!removal.hasPrivateEdits) return removal;
  const [edits] = await services.database.query<{ count: number }>({ text: countReportedEdits, values: [removal.id] });
  // Without a report, the moderator had the same access as any reader.
  if (edits === undefined) return removal;
  const versions = withPolls(await readVersions(services, removal.id));
  const version = versions.at(-1 - edits.count);
  if (version !== undefined && version === versions[0]) return removal;
  const { text = '', contentWarning = null, sensitive = false, media = [], poll = null, data = null } = version ?? {};
  return {
    ...removal,
    isEarlierVersion: true,
    text,
    contentWarning,
    sensitive,
    media: media.filter((image) => !isErasedImage(image)),
    poll,
    data,
  };
}
