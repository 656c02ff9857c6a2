import type { EventLog } from '../../../events/event-log.ts';
import { positionOf } from '../../../events/position.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import { live } from '../../model/live-schema.ts';
import { timeOfPost } from '../../model/post-id.ts';
import type { PostDetails } from '../posts/events.ts';
import type { PostId } from '../../model/post-id.ts';

// Former texts stand in the log alone. So nothing is stored twice, and a copy that forgets a post forgets them all.

interface Sources {
  readonly database: Session;
  readonly evidenceLog: Pick<EventLog, 'id' | 'commitAt'>;
}

export interface Version extends PostDetails {
  readonly text: string;
  readonly createdAt: number;
}

/** The newest first, also of a deleted post. None if it was never edited. */
export async function readVersions(
  sources: Sources,
  post: PostId,
  count: number | null = null,
  before: string | null = null,
): Promise<Version[]> {
  const edits = `select place from ${live}.post_edits where post_id = $1 and (place < $3) is not false`;
  const found = await sources.database.query<{ place: string }>({
    name: 'versions',
    text: `${edits} union all select place from ${live}.entries where post_id = $1 and not reposted and exists (${edits})
      order by place desc limit $2`,
    values: [post, count, before],
  });
  return (await Promise.all(found.map(({ place }) => versionAt(sources, place)))).filter((version) => version !== undefined);
}

async function versionAt({ evidenceLog: log }: Sources, place: string): Promise<Version | undefined> {
  const position = positionOf(log.id, place);
  const commit = await log.commitAt(position);
  const event = commit?.events[position.index];
  if (!commit || (event?.type !== 'PostCreated' && event?.type !== 'PostEdited')) return undefined;
  return {
    ...event.details,
    text: event.text,
    createdAt: event.type === 'PostEdited' ? (event.history?.editedAt ?? commit.time) : timeOfPost(event.postId, commit.time),
  };
}
