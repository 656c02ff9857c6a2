import { toIsoTime } from '../../../platform/iso-time.ts';
import { toCollectionFile } from '../../model/export/activity-streams.ts';
import { hasRows, readBatches } from '../../model/export/batches.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { live } from '../../model/sql/live-schema.ts';
import { channelUrl, isChannelId } from '../../model/values/channel.ts';
import { selectOwnReports, type OwnReport } from './queries.ts';

/** The appeals of a channel stay with the channel. */
const ownAppeals = `select place, at::float8, words from ${live}.mod_record where user_id = $1 and kind = 'APPEAL'`;

/** What the user wrote to the moderators. It has nothing that the account status page does not show, such as the reported text. */
export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  const ownReports = selectOwnReports({});
  if (await hasRows(source, ownReports))
    yield toCollectionFile('reports.json', readBatches<OwnReport>(source, ownReports), ({ at, userId, handle, reason, outcome }) => ({
      published: toIsoTime(at),
      ...(isChannelId(userId) ? { channel: channelUrl(source.publicUrl, userId) } : { account: handle }),
      reason,
      outcome,
    }));
  if (await hasRows(source, ownAppeals))
    yield toCollectionFile('appeals.json', readBatches<{ at: number; words: string }>(source, ownAppeals), ({ at, words }) => ({
      published: toIsoTime(at),
      text: words,
    }));
}
