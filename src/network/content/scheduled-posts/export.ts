import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { toImageObject } from '../../model/export/images.ts';
import { decodeData } from '../../model/values/data.ts';
import type { Image } from '../../model/values/image.ts';
import { audienceNameOf } from '../posts/details.ts';
import { selectByAuthor } from './queries.ts';
import { channelUrl } from '../../model/values/channel.ts';

export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  const posts = (await selectByAuthor(source.database, source.user.id)).map(({ scheduledAt, text, parentId, details }) => ({
    scheduledAt: new Date(scheduledAt).toISOString(),
    text,
    contentWarning: details.contentWarning,
    visibility: audienceNameOf(details),
    channel: details.channel && channelUrl(source.publicUrl, details.channel.id),
    topics: details.topics,
    inReplyTo: parentId ?? undefined,
    quote: details.quote?.postId,
    pollOptions: details.poll?.options,
    data: decodeData(details.data) ?? undefined,
    media: details.media?.map((image) => toImageObject(source, image)),
  }));
  if (posts.length > 0) yield { name: 'scheduled_posts.json', content: JSON.stringify(posts, null, 2) };
}

export async function* images({ database, user }: ExportSource): AsyncGenerator<Image> {
  for (const { details } of await selectByAuthor(database, user.id)) yield* details.media ?? [];
}
