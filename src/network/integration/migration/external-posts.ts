import type { ExternalPosts } from '../../content/posts/external-ids.ts';
import { findExternalIds } from '../../identity/external-users/queries.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { keyOf } from './ledger/keys.ts';
import { recordPosts } from './ledger/posts.ts';
import { findEntriesById } from './ledger/rows.ts';
import { findUserEntries } from './ledger/users.ts';
import { placeholderId } from './plans/placeholders.ts';
import { lookUpPosts, targetOf } from './plans/post-lookup.ts';

/** Gives the posts of `createPost` and those of rows the same ids. */
export const externalPosts: ExternalPosts = {
  async find(services, externalId) {
    await waitForLogTail(services);
    const posts = await lookUpPosts({ services, mode: 'create' }, [externalId]);
    const post = posts.existing.get(externalId);
    return post?.removal ? { ...post, isDeleted: true } : targetOf(posts, externalId);
  },
  async isHeld(services, authorId, channelId) {
    const [owner] = await findExternalIds(services.database, [channelId ?? authorId]);
    if (!owner) return false;
    if (channelId) return (await findEntriesById(services, 'channel', [owner])).get(owner)!.isHeld;
    const entry = (await findUserEntries(services, [owner])).get(owner)!;
    return entry.isRejected && !entry.wasDeleted;
  },
  restoredId: (services, externalId) => placeholderId(keyOf(services, 'post', externalId)),
  announce: (services, externalId, postId) =>
    recordPosts(services, [{ key: keyOf(services, 'post', externalId), postId, isRestricted: null }]),
};
