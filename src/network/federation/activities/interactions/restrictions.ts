import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { isLocalOnly } from '../../../identity/privacy/reach.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { findAuthor } from '../../../moderation/administration/queries.ts';
import type { Publisher } from '../../delivery/outbox/publisher.ts';
import { postPublisher, postRefresh, type PostJob } from '../posts/publisher.ts';

/** Sends an Update of each post whose quote was revoked, or whose reply or quote policy has changed. */
export const restrictionPublisher: Publisher<PostJob> = {
  name: 'restriction',
  collect({ event, user }, { database }) {
    const update = (sender: UserId, postId: PostId, isRetraction: boolean) => ({ ...postRefresh(sender, postId), isRetraction });
    switch (event.type) {
      case 'QuoteRevoked':
        return findAuthor(database, event.postId).then((author) => author && update(author.id, event.postId, true));
      case 'QuotePolicyChanged':
        return update(user, event.postId, event.policy !== 'everybody');
      case 'AnswerRuleChanged':
        return findLocalPostsInThread(database, event.postId).then((posts) =>
          posts.map(({ id, authorId }) => update(authorId, id, event.rule !== 'everybody')),
        );
      case 'ThreadLocked':
      case 'ThreadUnlocked':
        if (event.channelId) return undefined;
        return findLocalPostsInThread(database, event.threadId).then((posts) =>
          posts.map(({ id, authorId }) => update(authorId, id, event.type === 'ThreadLocked')),
        );
      default:
        return undefined;
    }
  },
  // Unlike other retractions, this one contains the post.
  write: async (job, writing) =>
    (await isLocalOnly(writing.services, viewerOf(writing.context))) ? undefined : postPublisher.write(job, writing),
};

/** The first post and the newest replies. A reply to an older one that breaks the rule is still rejected when it arrives. */
function findLocalPostsInThread(db: Queryable, threadId: PostId): Promise<readonly { id: PostId; authorId: UserId }[]> {
  const text = `select id, author_id as "authorId" from ${live}.posts where remote is null and id in (
    select $1::uuid union all (select post_id from ${live}.thread_links where thread_id = $1 order by place desc limit ${limits.pageSizeMax}))`;
  return db.query({ text, values: [threadId] });
}
