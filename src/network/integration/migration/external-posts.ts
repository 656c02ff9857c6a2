import type { ExternalPosts } from '../../content/posts/external-ids.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { keyOf } from './ledger/keys.ts';
import { recordPosts } from './ledger/posts.ts';
import { lookUpPosts, targetOf } from './plans/post-lookup.ts';

/** Gives the posts of `createPost` and those of rows the same ids. */
export const externalPosts: ExternalPosts = {
  async find(services, externalId) {
    await waitForLogTail(services);
    return targetOf(await lookUpPosts({ services, mode: 'create' }, [externalId]), externalId);
  },
  announce: (services, externalId, postId) =>
    recordPosts(services, [{ key: keyOf(services, 'post', externalId), postId, isRestricted: null }]),
};
