import { assertObjectType, isObjectType, parse } from 'graphql';
import { describe, expect, test } from 'vitest';
import type { Context } from '../../../src/network/model/context.ts';
import { dependsOnViewer, getDocumentTraits } from '../../../src/gateway/websocket/document-traits.ts';
import { Executions } from '../../../src/gateway/websocket/executions.ts';
import { createSchema } from '../../../src/gateway/graphql/schema.ts';
import { postRow, userIdNumber } from '../../network/feeds/timelines/subscriptions/world.ts';
import { networkApi } from '../../support/network-api.ts';
import { Entry } from '../../../src/network/feeds/timelines/entry.ts';
import { PostItem } from '../../../src/network/feeds/timelines/subscriptions/post-item.ts';

const schema = createSchema(networkApi);
const [ann, ben] = [userIdNumber(1), userIdNumber(2)];

function entry(): PostItem {
  const position = { logId: '00000000-0000-4000-8000-000000000001' as never, commit: 1, index: 0 };
  const id = '00000000-0000-7000-8000-000000000001' as never;
  const post = new Entry(postRow(id, ben, position), null, []);
  return new PostItem(post, post);
}

/** Counts executions by counting their contexts, since each execution creates one. */
function countingExecutions() {
  const contexts = { shared: 0, own: 0 };
  const contextOf = (viewerId: string | null) =>
    ({ viewerId, loaders: { shownRelation: async (_: string, name: string) => name === 'follows' } }) as unknown as Context;
  const executions = new Executions({
    maskError: (error) => ({ message: (error as Error).message }),
    createAnonymousContext: () => {
      contexts.shared += 1;
      return contextOf(null);
    },
  });
  const join = (source: string, variables: Record<string, unknown> = {}, viewerId: typeof ann | null = ann) =>
    executions.join({
      args: { schema, document: parse(source), variableValues: variables },
      source,
      viewerId,
      publicUrl: 'https://example.org',
      newContext: () => {
        contexts.own += 1;
        return contextOf(viewerId);
      },
    });
  return { executions, contexts, join };
}

const prefix = Buffer.from('{"id":"1","type":"next","payload":');
const message = async (group: { messageOf(item: PostItem): unknown }, item = entry()) => {
  const payload = (await group.messageOf(item)) as { frameFor(prefix: Buffer): Buffer };
  return JSON.parse(payload.frameFor(prefix).toString());
};
const plain = 'subscription ($after: String) { homeTimeline(after: $after) { node { text } } }';

describe('shared subscription executions', () => {
  test('subscribers with the same document share one, regardless of viewer and cursor', async () => {
    const { executions, contexts, join } = countingExecutions();
    const groups = [join(plain), join(plain, {}, ben), join(plain, { after: 'a cursor' }), join(plain, {}, null)];
    const item = entry();
    const messages = groups.map((group) => group.messageOf(item));
    expect(new Set(messages).size).toBe(1);
    expect([executions.size, contexts]).toEqual([1, { shared: 1, own: 0 }]);
    expect(await message(groups[0]!)).toEqual({
      id: '1',
      type: 'next',
      payload: { data: { homeTimeline: { node: { text: expect.any(String) } } } },
    });
    for (const group of groups) group.leave();
    groups[0]!.leave();
    expect(executions.size).toBe(0);
  });

  test('different documents, or variables that affect the result, get separate ones', () => {
    const { executions, join } = countingExecutions();
    const included = 'subscription ($yes: Boolean!) { homeTimeline { cursor @include(if: $yes) node { id } } }';
    join(plain);
    join(`${plain} `);
    join(included, { yes: true });
    join(included, { yes: true });
    join(included, { yes: false });
    expect(executions.size).toBe(4);
  });

  test('each viewer gets their own if a field depends on the viewer, even through fragments and aliases', async () => {
    const { executions, contexts, join } = countingExecutions();
    const personal =
      'subscription { homeTimeline { ...F } } fragment F on PostEdge { node { author { ... on User { mine: viewerFollows } } } }';
    const [one, same, other, anonymous] = [join(personal), join(personal), join(personal, {}, ben), join(personal, {}, null)];
    expect(executions.size).toBe(3);
    const item = entry();
    expect(one.messageOf(item)).toBe(same.messageOf(item));
    expect(other.messageOf(item)).not.toBe(one.messageOf(item));
    expect(contexts).toEqual({ shared: 0, own: 2 });
    expect((await message(one)).payload.data.homeTimeline.node.author.mine).toBe(true);
    expect((await message(anonymous)).payload.data.homeTimeline.node.author.mine).toBe(false);
  });
});

test('preserves subscription ids that contain quotes or special characters', async () => {
  const { join } = countingExecutions();
  const payload = await join(plain).messageOf(entry());
  for (const id of ['"', 'ü\n', '1', '']) {
    expect(JSON.parse(payload.frameFor(Buffer.from(`{"id":${JSON.stringify(id)},"type":"next","payload":`)).toString()).id).toBe(id);
  }
});

test('reuses the frame for subscriptions with the same id', async () => {
  const payload = await countingExecutions().join(plain).messageOf(entry());
  expect(payload.frameFor(prefix)).toBe(payload.frameFor(Buffer.from(prefix)));
});

test('only variables that are used outside the arguments of the root field affect sharing', () => {
  expect(
    getDocumentTraits(
      schema,
      parse('subscription ($a: String, $n: Int) { homeTimeline(after: $a) { node { author { posts(first: $n) { edges { cursor } } } } } }'),
    ).variables,
  ).toEqual(['n']);
  expect(
    getDocumentTraits(schema, parse('subscription ($a: String) { ...F } fragment F on Subscription { homeTimeline(after: $a) { cursor } }'))
      .variables,
  ).toEqual(['a']);
});

test('every field that depends on the viewer is marked by its name or by @perViewer', () => {
  const found = Object.values(schema.getTypeMap())
    .filter((type) => isObjectType(type) && !type.name.startsWith('__'))
    .flatMap((type) =>
      isObjectType(type) ? Object.values(type.getFields()).map((field) => [`${type.name}.${field.name}`, field] as const) : [],
    )
    .filter(([, field]) => dependsOnViewer(field))
    .map(([coordinate]) => coordinate);
  // If you add a field whose value depends on the viewer, mark it and add it here.
  expect(found.toSorted()).toEqual([
    'Announcement.viewerDismissed',
    'AnnouncementChange.announcements',
    'Appeal.viewerMayDecide',
    'BlockPayload.viewer',
    'Channel.description',
    'Channel.enrollment',
    'Channel.externalId',
    'Channel.hasManager',
    'Channel.latestRevert',
    'Channel.links',
    'Channel.log',
    'Channel.memberCount',
    'Channel.members',
    'Channel.name',
    'Channel.notifyDefault',
    'Channel.owner',
    'Channel.picture',
    'Channel.pinnedPosts',
    'Channel.posts',
    'Channel.requestCount',
    'Channel.revertPreview',
    'Channel.rolesOf',
    'Channel.suspendedBy',
    'Channel.viewerActivity',
    'Channel.viewerInvitedBy',
    'Channel.viewerIsOwner',
    'Channel.viewerMayPost',
    'Channel.viewerOptions',
    'Channel.viewerRole',
    'ChannelActivity.latestPost',
    'ChannelActivity.oldestUnreadPostId',
    'ChannelActivity.unreadCount',
    'ChannelActivity.unreadThreads',
    'ChannelActivityChange.channel',
    'ChannelCase.viewerIsManager',
    'ChannelLinkPreview.viewerRole',
    'ChannelLogEntry.post',
    'ChannelLogEntry.removedPost',
    'ChannelPostRemoval.post',
    'ChannelRevertChanges.users',
    'Conversation.viewerMayWrite',
    'Conversation.viewerOwnsGroup',
    'ConversationGroup.viewerAllowsRejoin',
    'ConversationGroup.viewerHasLeft',
    'ConversationGroup.viewerWasRemoved',
    'Evidence.removed',
    'FollowPayload.viewer',
    'LikePayload.viewer',
    'LockPayload.viewer',
    'Message.viewerLikes',
    'MessageChange.conversation',
    'MessageChange.message',
    'MessageChange.updated',
    'ModeratedPerson.viewerMayChangeSuspension',
    'MutePayload.viewer',
    'Notification.isNew',
    'Notification.post',
    'NotificationChange.unreadGroups',
    'NotificationGroup.isNew',
    'Poll.viewerChoices',
    'Post.backfill',
    'Post.edits',
    'Post.externalId',
    'Post.inReplyTo',
    'Post.likedBy',
    'Post.line',
    'Post.linesAbove',
    'Post.linesBelow',
    'Post.mentionRanges',
    'Post.mentions',
    'Post.othersInTalk',
    'Post.poll',
    'Post.quote',
    'Post.quoteCount',
    'Post.quotes',
    'Post.replies',
    'Post.repostedBy',
    'Post.threadActivity',
    'Post.to',
    'Post.viewerBeganThread',
    'Post.viewerBookmarked',
    'Post.viewerCanLockThread',
    'Post.viewerCanQuote',
    'Post.viewerFilters',
    'Post.viewerFollowsThread',
    'Post.viewerForbiddenInteractions',
    'Post.viewerInThread',
    'Post.viewerLeftThread',
    'Post.viewerLikes',
    'Post.viewerMayAnswer',
    'Post.viewerMutedWords',
    'Post.viewerReaction',
    'Post.viewerReposted',
    'PostConnection.grouped',
    'PostRemoval.viewerCanDelete',
    'PostRemoval.viewerCanRestore',
    'PostState.post',
    'Query.viewer',
    'Query.viewerRole',
    'ReadNotifications.ids',
    'ReadNotifications.unread',
    'ReadNotifications.upTo',
    'RemovedPost.author',
    'RemovedPost.media',
    'RemovedPost.viewerCanDelete',
    'RemovedPost.viewerCanRestore',
    'RepostPayload.viewer',
    'Run.byType',
    'StandingChange.unread',
    'SuspendedAccount.followsViewer',
    'SuspendedAccount.privateNote',
    'SuspendedAccount.requestedViewer',
    'SuspendedAccount.viewerBlocks',
    'SuspendedAccount.viewerFollows',
    'SuspendedAccount.viewerMutes',
    'SuspendedAccount.viewerRequested',
    'ThreadActivity.firstPost',
    'ThreadActivity.firstUnreadReply',
    'ThreadActivity.isUnread',
    'ThreadActivity.replyCount',
    'ThreadActivity.unreadReplyIds',
    'ThreadChange.line',
    'ThreadLine.removedPost',
    'ThreadLine.viewerMayHide',
    'ThreadLine.viewerMayUnhide',
    'ThroughputSample.byType',
    'User.backfill',
    'User.externalId',
    'User.followers',
    'User.following',
    'User.followsViewer',
    'User.pinnedPosts',
    'User.posts',
    'User.privateNote',
    'User.requestedViewer',
    'User.viewerBlocks',
    'User.viewerBlocksDomain',
    'User.viewerFollowOptions',
    'User.viewerFollows',
    'User.viewerMutes',
    'User.viewerMutesUntil',
    'User.viewerRequested',
  ]);
});

// A post's channel is part of shared events, and most of its fields depend on the viewer's role.
test('only these fields of a channel are the same for every viewer', () => {
  const fields = Object.values(assertObjectType(schema.getType('Channel')).getFields());
  const shared = fields.filter((field) => !dependsOnViewer(field)).map(({ name }) => name);
  expect(shared.toSorted()).toEqual(['access', 'id', 'isDefault', 'posting', 'status', 'url']);
});
