import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';

/** Files in src/network that read posts without an audience check, and why that is safe. */
const exemptions = {
  'content/channels/queries.ts': 'the viewer’s own posts, and which pinned posts are gone',
  'content/edits/export.ts': 'the user’s own posts',
  'content/edits/queries.ts': 'returns ids; the posts are then loaded for each viewer',
  'content/remote-community-posts/queries.ts': 'lists only posts that are not restricted, and its callers apply the viewer’s rules',
  'content/interaction-policies/queries.ts': 'finds who must approve an interaction, and returns no post',
  'content/interaction-policies/rules.ts': 'conditions about posts that the caller has selected',
  'content/link-previews/queue.ts': 'finds the link to fetch, and shows nothing to a viewer',
  'content/polls/reported-totals.ts': 'deletes the totals of posts that are gone',
  'content/posts/account-summary-queries.ts': 'the time of the last post that is not restricted',
  'content/posts/export.ts': 'the user’s own posts',
  'content/posts/history-pages.ts': 'the rows of posts that a list has already selected',
  'content/posts/position-queries.ts': 'converts between ids, positions and times, and returns no content',
  'content/posts/tagged-sql.ts': 'its callers supply the viewer’s rules',
  'content/threads/export.ts': 'the URLs of replies that the user has hidden',
  'federation/activities/documents/missing.ts': 'chooses the status for a post that the reader cannot see, and returns no content',
  'federation/activities/documents/reply-policy.ts': 'ids and rules; it omits the mentions of a restricted first post',
  'federation/stores/cutoffs/queries.ts': 'finds posts to restrict, and shows nothing to a viewer',
  'federation/stores/expiry/queries.ts': 'finds posts to delete, and shows nothing to a viewer',
  'federation/activities/fetches/backfill/thread.ts': 'finds posts to fetch again from their own servers, and shows nothing to a viewer',
  'federation/activities/groups/feature.ts': 'deletes the groups of posts that are gone',
  'federation/activities/interactions/answers.ts': 'matches an answer to a reply, and shows nothing to a viewer',
  'federation/activities/interactions/restrictions.ts': 'returns ids; each post is then written and sent for its own audience',
  'federation/stores/objects/queries.ts': 'converts URIs to ids, which the use cases then check',
  'federation/delivery/outbox/enqueue.ts': 'compares the time of a post; each activity is then written for its own audience',
  'federation/delivery/outbox/interruptions.ts': 'finds the posts of an interruption, to withhold them',
  'federation/delivery/outbox/queue.ts': 'drops the deliveries of posts that were written during a suspension',
  'federation/activities/posts/forwarding.ts': 'finds the local author of a parent, unless either post is restricted',
  'federation/activities/posts/quote-approvals.ts': 'finds the authorization to verify, and shows nothing to a viewer',
  'federation/stores/purges/queries.ts': 'finds posts to delete, and shows an operator only their number',
  'federation/stores/remote-content/save-counts.ts': 'reads only the counts of a post',
  'feeds/channel-activity/highlights.ts': 'only orders posts that are unread for the user, and then loads them for that user',
  'feeds/channel-activity/markers.ts': 'marks only the posts for which `canBeUnread` holds',
  'feeds/channel-activity/thread-queries.ts': 'reads the channel of a thread, and selects only the posts for which `canBeUnread` holds',
  'feeds/directory/queries.ts': 'sorts members by their last post that is not restricted',
  'feeds/email-digests/channel-posts.ts': 'only chooses among the user’s own channels, whose posts are then loaded for that user',
  'feeds/notifications/groups/members-sql.ts': 'counts only the posts for which `belongsToThread` or `isShown` holds',
  'feeds/notifications/new-posts.ts': 'selects candidates, which rules-sql.ts checks',
  'feeds/notifications/of-channel-posts.ts': 'only decides whether a notification is read or quiet',
  'feeds/notifications/of-threads.ts': 'selects candidates with `canBeNotifiedOf`, and rules-sql.ts checks them again',
  'feeds/notifications/source.ts': 'evaluates a condition that its caller supplies',
  'feeds/post-states/queries.ts': 'returns ids; the posts are then loaded for each viewer',
  'feeds/ranked/candidates/queries.ts': 'finds candidates, and loads them with `isShownInFeed`',
  'feeds/search/match.ts': 'reads only the position of the newest post',
  'feeds/search/queries.ts': 'each index in post-indexes.ts supplies its rule',
  'feeds/search/search-hashtags.ts': 'only public posts have hashtag rows',
  'feeds/suggestions/queries.ts': 'public posts, and those that mention the viewer',
  'feeds/timelines/fetched-posts.ts': 'applies the home timeline’s rule, or a community has listed the post, which is then not restricted',
  'feeds/timelines/filters/sql.ts': 'its callers supply the viewer’s rules',
  'feeds/timelines/hydration/queries.ts': 'the cache applies policy.ts',
  'feeds/timelines/log/queries.ts': 'the index and subscriptions apply policy.ts',
  'feeds/timelines/memory/load.ts': 'pages from memory apply policy.ts',
  'feeds/trends/ranking.ts': 'counts only public posts, which are then checked for each viewer',
  'feeds/web-push/reminders/message.ts': 'selects candidates, which are then read as the recipient’s notifications',
  'feeds/web-push/reminders/other-threads.ts': 'finds whom to remind; the reply is then chosen among those that are unread for them',
  'graph/filters/queries.ts': 'compares the author with the viewer, and returns no post',
  'model/rows/entry-row.ts': 'the rows of entries that a list has already selected',
  'moderation/administration/queries.ts': 'the author of a post, for the command line',
  'moderation/reports/queries.ts': 'reported posts, for the command line',
  'integration/migration/stored-rows.ts': 'the external ids of posts, for a comparison on the command line',
  'integration/migration/narrowing/stored-posts.ts': 'finds posts to narrow, and shows nothing to a viewer',
  'integration/migration/queries.ts': 'the posts that a product has sent, to compare them with its rows',
};

test('SQL that reads posts checks their audience, or is listed with a reason', () => {
  const folder = new URL('../../../src/network/', import.meta.url);
  const unchecked = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => {
    const text = path.endsWith('.ts') ? readFileSync(new URL(path, folder), 'utf8') : '';
    return (
      /\}\.posts\b/.test(text) &&
      !/\b(canViewPost|isMeantFor|isInAudience|isInAudienceAsFollower|isInBaseAudience|isListedFor|canReadChannel|isShownInChannel|isShownOutsideChannel)\(/.test(
        text,
      )
    );
  });
  expect(unchecked.toSorted()).toEqual(Object.keys(exemptions).toSorted());
});
