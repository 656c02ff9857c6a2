import { isDeepStrictEqual } from 'node:util';
import { limits } from '../../../src/config/limits.ts';
import type { LogId, UserId } from '../../../src/events/ids.ts';
import { findChannels } from '../../../src/network/content/channels/queries.ts';
import { findMemberships, type ChannelRole } from '../../../src/network/content/channels/role-queries.ts';
import { packPosition } from '../../../src/events/position.ts';
import { findUnreadPosts } from '../../../src/network/feeds/channel-activity/queries.ts';
import { searchPosts } from '../../../src/network/feeds/search/queries.ts';
import { readChannelTimeline } from '../../../src/network/feeds/timelines/queries.ts';
import type { CompareContext } from './compare-rows.ts';
import { showsUsers } from './compare-timelines.ts';
import { canReadChannel, digestOf, isInvited, type ModelChannel, type ModelPost, type ModelUser } from './model-rows.ts';
import type { NetworkModel } from './network-model.ts';

/** Compares each channel, and each viewer's role, first page, unread posts and search results, with the model, using the gateway's queries. */
export async function compareChannels(comparing: CompareContext, logId: LogId, viewers: readonly UserId[]): Promise<void> {
  const { session, model, findings } = comparing;
  const compare = (what: string, shown: unknown, expected: unknown) => {
    if (!isDeepStrictEqual(shown, expected))
      findings.addFault('lists', `${what}: ${JSON.stringify(shown)} for ${JSON.stringify(expected)}`);
  };
  const channels = await findChannels(session, [...model.channels.keys()]);
  for (const channel of model.channels.values()) {
    const { id, texts, access, posting, standing, followers } = channel;
    const row = channels.get(id);
    compare(`channel ${id}`, row && [digestOf(row.name), digestOf(row.description), row.access, row.posting, row.status], [
      texts.name,
      texts.bio,
      access,
      posting,
      standing.toUpperCase(),
    ]);
    for (const viewer of viewers.map((each) => model.users.get(each)!)) {
      const [membership] = await findMemberships(session, viewer.id, [id]);
      const label = `channel ${id}, as ${viewer.handle} sees it`;
      compare(label, [membership?.role, membership?.memberCount], [roleOf(model, channel, viewer), followers]);
      const page = await readChannelTimeline(session, logId, viewer.id, id, 'all', { take: 'first', count: limits.pageSizeMax });
      compare(
        label,
        page.rows.map((post) => post.id),
        idsOf(shownOnPage(model, channel, viewer).slice(0, limits.pageSizeMax)),
      );
      const [unread] = await findUnreadPosts(session, viewer.id, [id]);
      compare(`unread posts in ${label}`, unread?.postIds, await expectedUnread(comparing, channel, viewer));
    }
  }
  const author = [...model.channels.values()].flatMap(({ posts }) => [...posts.values()]).at(-1)?.author;
  for (const viewer of author ? viewers.map((each) => model.users.get(each)!) : []) {
    const search = { words: [], authors: [author!], includesChannels: true };
    const { rows, hasNextPage } = await searchPosts(session, logId, viewer.id, search, { take: 'first', count: limits.pageSizeMax });
    const oldest = hasNextPage ? packPosition(rows.at(-1)!.position) : 0n;
    const readable = [...model.channels.values()].flatMap((channel) => shownOnPage(model, channel, viewer));
    const expected = readable.filter((post) => post.author === author && BigInt(post.place) >= oldest);
    compare(`search by ${viewer.handle}`, idsOf(rows.filter((post) => post.channel)).toSorted(), idsOf(expected).toSorted());
  }
}

const idsOf = (posts: readonly { readonly id: string }[]): string[] => posts.map(({ id }) => id);

/** Read markers are not in the log, so the model takes them from their table. */
async function expectedUnread({ session, model }: CompareContext, channel: ModelChannel, viewer: ModelUser) {
  const membership = viewer.followees.get(channel.id);
  if (membership === undefined || channel.standing !== 'active') return undefined;
  const [marker] = await session.query<{ place: string }>({
    text: 'select place from starling.channel_read_marks where (user_id, channel_id) = ($1, $2)',
    values: [viewer.id, channel.id],
  });
  const threadMarkers = await session.query<{ id: string; place: string; singles: string[] }>({
    text: 'select thread_id as id, place, singles::text[] from starling.thread_read_marks where (user_id, channel_id) = ($1, $2)',
    values: [viewer.id, channel.id],
  });
  const isRead = ({ id, place }: ModelPost) =>
    threadMarkers.some((mark) => mark.id === id && (BigInt(place) <= BigInt(mark.place) || mark.singles.includes(place)));
  const bounds = [membership.place, membership.acceptedAt ?? '0', marker?.place ?? '0'].map(BigInt);
  const unread = shownOnPage(model, channel, viewer)
    .filter(({ inReplyTo, author, mentioned }) => inReplyTo === null && author !== viewer.id && showsUsers([author, ...mentioned], viewer))
    .filter((post) => bounds.every((bound) => BigInt(post.place) > bound) && !isRead(post));
  return idsOf(unread.slice(0, limits.channelUnreadMax));
}

function roleOf({ users }: NetworkModel, channel: ModelChannel, user: ModelUser): ChannelRole {
  const { id, standing, managers, blocked, requests } = channel;
  if (standing === 'deleted') return 'NONE';
  if (user.followees.has(id)) return managers.has(user.id) ? 'MANAGER' : 'MEMBER';
  if (blocked.has(user.id)) return 'BANNED';
  if (isInvited(channel, user.id, users)) return 'INVITED';
  return requests?.has(user.id) ? 'REQUESTED' : 'NONE';
}

/** Newest first. */
function shownOnPage({ users }: NetworkModel, channel: ModelChannel, viewer: ModelUser): ModelPost[] {
  if (!canReadChannel(channel, viewer)) return [];
  const isManager = channel.managers.has(viewer.id);
  return [...channel.posts.values()]
    .filter(({ author }) => users.get(author)!.standing === 'active')
    .filter(
      ({ author, parentAuthor, mentioned }) =>
        isManager || author === viewer.id || showsUsers([author, parentAuthor, ...mentioned], viewer),
    )
    .toReversed();
}
