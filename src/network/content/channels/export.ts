import type { ExportSource, ExportedFile } from '../../model/export/exporter.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isChannel, channelUrl } from '../../model/values/channel.ts';
import { readBatches } from '../../model/export/batches.ts';
import type { UserId } from '../../../events/ids.ts';
import { toIsoTime } from '../../../platform/iso-time.ts';

/** The user's posts in channels are exported with their other posts. */
export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  const joined = `select follows.place, channels.id, name, followed_at::float8 as time
    from ${live}.follows join ${live}.channels on channels.id = followee where follower = $1 and ${isChannel('followee')} and not deleted`;
  const channels = [];
  for await (const rows of readBatches<{ id: UserId; name: string; time: number }>(source, joined))
    channels.push(...rows.map(({ id, name, time }) => ({ name, url: channelUrl(source.publicUrl, id), joinedAt: toIsoTime(time) })));
  if (channels.length > 0) yield { name: 'channels.json', content: JSON.stringify(channels, null, 2) };
}
