import { expect, test } from 'vitest';
import { usePostgres } from '../../../integration/projections/setup.ts';
import { createWriter, postIdOf } from '../../../integration/projections/writer.ts';
import { createChoices } from '../../../integration/redaction/choices.ts';
import { differingRows, projectRows, replayRows } from '../../../integration/redaction/derived-state.ts';
import { readAll } from '../../../support/whole-log.ts';
import type { PostId } from '../../../../src/network/model/values/post-id.ts';
import type { RecordedCommit } from '../../../../src/events/event-log.ts';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import { type UserId, userStreamOf } from '../../../../src/events/ids.ts';
import { removalEvents } from '../../../../src/network/content/removals/commands.ts';
import { seedsToRun } from '../../../support/seeds.ts';

const postgres = usePostgres();
const users = [0, 1, 2, 3];

/** A few posts refer to each other, and others react to them whether they are removed or not, as they can in a race. */
async function writeHistory(seed: number): Promise<readonly RecordedCommit[]> {
  const writer = createWriter();
  const { pick, oneIn } = createChoices(seed);
  const append = (user: UserId, events: UserEvent[]) => writer.append(userStreamOf(user), events);
  const posts: { postId: PostId; authorId: UserId; edits: number; isRemoved: boolean }[] = [];
  for (const user of users) await writer.register(user);
  for (let step = 0; step < 240; step += 1) {
    const [user, post] = [writer.userId(pick(users)!), pick(posts)];
    const target = post && { postId: post.postId, authorId: post.authorId };
    if (!post || !target || step % 16 === 0) {
      posts.push({ postId: postIdOf(step), authorId: user, edits: 0, isRemoved: false });
      await append(user, [
        { type: 'PostCreated', postId: postIdOf(step), text: '#owl', ...(target && { inReplyTo: target, details: { quote: target } }) },
      ]);
      continue;
    }
    const { postId, authorId } = target;
    if (oneIn(3)) {
      const change = { postId, authority: 'SERVER' } as const;
      post.isRemoved = !post.isRemoved;
      await append(authorId, post.isRemoved ? removalEvents(change) : [{ type: 'PostRestored', ...change }]);
    } else if (post.isRemoved && oneIn(25)) {
      posts.splice(posts.indexOf(post), 1);
      await append(authorId, [{ type: 'PostPurged', postId }]);
    } else if (!post.isRemoved && oneIn(5))
      await append(authorId, [{ type: 'PostEdited', postId, number: (post.edits += 1), text: `#owl${step}` }]);
    else if (oneIn(15)) await append(user, [{ type: pick(['QuoteRevoked', 'ReplyDetached'] as const)!, postId }]);
    else await append(user, [{ type: pick(['PostLiked', 'PostUnliked', 'PostReposted', 'RepostUndone'] as const)!, ...target }]);
  }
  await append(writer.userId(0), [{ type: 'AccountDeleted' }]);
  return readAll(writer.log);
}

test.each(seedsToRun(2))('removals and restorations give the same tables for any batch size, and in a replay (seed %i)', async (seed) => {
  const [commits, database] = [await writeHistory(seed), await postgres.createDatabase()];
  const replayed = await replayRows(database, commits);
  expect(replayed['network.hidden_posts']).not.toEqual([]);
  for (const size of [1, 11]) expect(differingRows(replayed, await projectRows(database, commits, size))).toEqual([]);
});
