import type { Context } from '../../../model/context.ts';
import type { Note } from '../../protocol/vocabulary/note.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { RemoteContent } from '../../../model/values/remote.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { shortHash } from '../../stores/actors/commands.ts';

/**
 * A removed post cannot be edited, so it is deleted permanently if its author deletes, edits or narrows it. A restoration would otherwise publish
 * what the author has taken back. `context` is that of the author, and `version` is absent for a deletion.
 */
export async function purgeOutdatedCopy(context: Context, uri: string, version?: Note): Promise<void> {
  const copies = await context.services.database.query<{ postId: PostId; closed: boolean; remote: RemoteContent }>({
    name: 'removed-copies',
    text: `select id as "postId", closed, remote::json from ${live}.hidden_remote_objects join ${live}.hidden_posts post using (id)
      where uri_hash = $1 and post.author_id = $2`,
    values: [shortHash(uri), context.viewerId],
  });
  for (const { postId, closed, remote } of copies) {
    const isNarrower = version?.audience === 'direct' || (version?.audience === 'followers' && !closed);
    if (version === undefined || isNarrower || (version.details.remote.updatedAt ?? 0) > (remote.updatedAt ?? 0))
      await sendCommand(context, { type: 'ExpirePost', postId }, null);
  }
}
