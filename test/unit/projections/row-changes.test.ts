import { describe, expect, it } from 'vitest';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import type { UserId } from '../../../src/events/ids.ts';
import { follows } from '../../../src/network/graph/follows/table.ts';
import { posts } from '../../../src/network/content/posts/tables.ts';
import { createRowFold } from '../../../src/projections/tables/row-fold.ts';
import { table, type Table } from '../../../src/projections/tables/table.ts';

const ann = '00000000-0000-5000-8000-00000000000a' as UserId;
const bob = '00000000-0000-5000-8000-00000000000b' as UserId;
const post = '01900000-0000-7000-8000-000000000001' as PostId;
const other = '01900000-0000-7000-8000-000000000002' as PostId;

/** Folds Ann's events, at the positions 1, 2, 3 and so on. */
const changesOf = (of: Table, ...events: DomainEvent[]) => {
  const fold = createRowFold(of);
  for (const [index, event] of events.entries()) fold.add(event, { user: ann, time: 1_000 + index, place: index + 1 });
  return fold.take();
};
const follow: DomainEvent = { type: 'UserFollowed', followeeId: bob };
const unfollow: DomainEvent = { type: 'UserUnfollowed', followeeId: bob };
const create = (postId: PostId): DomainEvent => ({ type: 'PostCreated', postId, text: 'x' });

describe('folding a batch of events into row changes', () => {
  it('reduces additions and removals of a row to their net effect', () => {
    expect(changesOf(follows, follow).added).toEqual([{ migrated: null, follower: ann, followee: bob, place: 1, followed_at: 1_000 }]);
    expect(changesOf(follows, follow, unfollow)).toEqual({ added: [], removed: [{ follower: ann, followee: bob, place: 2 }], changed: [] });
    expect(changesOf(follows, follow, unfollow, follow)).toMatchObject({ added: [{ place: 3 }], removed: [{ place: 2 }] });
    expect(changesOf(follows, follow, follow).added).toMatchObject([{ place: 1 }]);
  });

  it('still removes a row that the same batch added, in case it existed before', () => {
    const changes = changesOf(posts, create(post), { type: 'PostDeleted', postId: post });
    expect(changes).toEqual({ added: [], removed: [{ id: post, author_id: ann, place: 2 }], changed: [] });
  });

  it('removes all rows that match, and keeps the newest value of each column', () => {
    const drafts = table({
      name: 'drafts',
      columns: { id: 'uuid not null', author_id: 'uuid not null', place: 'bigint not null', text: 'text', seen: 'bigint' },
      key: ['id'],
      addedBy: { PostCreated: ({ postId, text }, { user }) => ({ id: postId, author_id: user, text, seen: null }) },
      removedBy: { UserFollowed: (_, { user }) => ({ author_id: user }) },
      changedBy: {
        PostDeleted: ({ postId }, { time }) => ({ id: postId, text: 'gone', seen: time }),
        UserUnfollowed: (_, { time }) => ({ id: post, seen: time }),
      },
    });
    const { added } = changesOf(drafts, create(post), create(other), follow, create(post));
    expect(added).toMatchObject([{ id: post, place: 4 }]);
    const { changed } = changesOf(drafts, { type: 'PostDeleted', postId: post }, unfollow);
    expect(changed).toEqual([{ id: post, text: 'gone', seen: 1_001, place: 2 }]);
  });

  it('ignores events that the table does not handle', () => {
    expect(changesOf(follows, { type: 'CommandNoted' }, create(post))).toEqual({ added: [], removed: [], changed: [] });
  });
});
