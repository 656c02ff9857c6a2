import { findRelations } from '../../graph/relationships/queries.ts';
import { html } from '../../../platform/html.ts';
import { linkedText } from '../../model/html/linked-text.ts';
import { activityStreams } from '../../model/export/activity-streams.ts';
import type { ExportSource } from '../../model/export/exporter.ts';
import { toImageObject } from '../../model/export/images.ts';
import { decodeData } from '../../model/values/data.ts';

/** The profile in ActivityStreams. Users hand it to other networks, so it contains nothing private. */
export async function buildActorDocument(source: ExportSource): Promise<object> {
  const { user, publicUrl, database } = source;
  const id = `${publicUrl}/@${user.handle}`;
  const { locked } = (await findRelations(database, null, [user.id]))[0]!;
  return {
    '@context': [...activityStreams, { schema: 'http://schema.org#', PropertyValue: 'schema:PropertyValue', value: 'schema:value' }],
    type: user.bot ? 'Service' : 'Person',
    id,
    url: id,
    preferredUsername: user.handle,
    name: user.name,
    summary: html`<p>${linkedText(user.bio, publicUrl)}</p>`.markup,
    attachment: (user.fields ?? []).map(({ name, value }) => ({
      type: 'PropertyValue',
      name,
      value: html`${linkedText(value, publicUrl)}`.markup,
    })),
    ...(user.data && { data: decodeData(user.data) }),
    published: new Date(user.createdAt).toISOString(),
    icon: toImageObject(source, user.avatar),
    image: toImageObject(source, user.header),
    manuallyApprovesFollowers: locked || source.isClosedSite,
    // Only members could follow the account. Anywhere else, its posts are safe only if it approves its followers.
    ...(source.isClosedSite && { membersOnly: { manuallyApprovesFollowers: locked } }),
    followers: `${id}/followers`,
    following: `${id}/following`,
    outbox: 'outbox.json',
    likes: 'likes.json',
    bookmarks: 'bookmarks.json',
    featured: 'featured.json',
  };
}
