import { parseHashtag } from '../../../text/entities.ts';
import { requireListId } from '../endpoints/lists.ts';
import { hasScope } from '../transport/access.ts';
import type { Params } from '../transport/params.ts';
import { MastodonError } from '../transport/errors.ts';
import { relayAnnouncements } from './announcements.ts';
import { relayMessages } from './direct.ts';
import { relayEdits, relayFilterChanges, relayNotifications, relayPosts, type Listener } from './sources.ts';
import { watchHashtagTimeline, watchHomeTimelineChanges, watchPublicTimeline } from '../../../network/feeds/timelines/service.ts';
import { watchListTimeline } from '../../../network/feeds/lists/service/read.ts';
import { isInScope, type TimelineScope } from '../../../network/feeds/timelines/scope.ts';
import type { PostRow } from '../../../network/model/rows/post-row.ts';

/** A stream's name as it appears in messages, such as `["user"]` or `["hashtag", "cats"]`. */
export type StreamName = readonly [kind: string, parameter?: string];

type Open = (listener: Listener, parameter: string) => Promise<void> | void;

const hasMedia = ({ media }: PostRow): boolean => Boolean(media?.length);

const publicTimeline =
  (scope: TimelineScope, isWanted?: (post: PostRow) => boolean): Open =>
  (listener) => {
    relayPosts(listener, 'publicTimeline', watchPublicTimeline(listener.context, { scope }), isWanted);
  };

const hashtag =
  (scope: TimelineScope): Open =>
  (listener, tag) => {
    if (parseHashtag(tag) === undefined)
      throw new MastodonError(400, '"tag" can contain only letters, digits and underscores, and must include a letter.');
    const posts = watchHashtagTimeline(listener.context, { tag, includeChannels: listener.context.viewerId !== null });
    relayPosts(listener, 'hashtagTimeline', posts, (post) => isInScope(post, scope));
  };

const streams: Readonly<Record<string, Open>> = {
  async user(listener) {
    const { context } = listener;
    const canReadNotifications = hasScope(context.session!, 'read:notifications');
    relayPosts(listener, 'homeTimelineChanges', watchHomeTimelineChanges(context, {}));
    relayFilterChanges(listener);
    if (canReadNotifications) relayNotifications(listener);
    await Promise.all([
      relayEdits(listener),
      relayAnnouncements(listener),
      relayMessages(listener, canReadNotifications ? ['notification', 'delete'] : ['delete']),
    ]);
  },
  'user:notification'(listener) {
    relayNotifications(listener);
    return relayMessages(listener, ['notification']);
  },
  direct: (listener) => relayMessages(listener, ['conversation', 'delete']),
  async list(listener, numericId) {
    const { context } = listener;
    const id = await requireListId(numericId, context);
    relayPosts(listener, 'listTimeline', await watchListTimeline(context, { id }, true));
  },
  hashtag: hashtag('ALL'),
  'hashtag:local': hashtag('LOCAL'),
  public: publicTimeline('ALL'),
  'public:local': publicTimeline('LOCAL'),
  'public:media': publicTimeline('ALL', hasMedia),
  'public:local:media': publicTimeline('LOCAL', hasMedia),
  'public:remote': publicTimeline('REMOTE'),
  'public:remote:media': publicTimeline('REMOTE', hasMedia),
};

export const streamKinds = Object.keys(streams);

export const requiredStreamScope = (kind: string): 'read:notifications' | 'read:statuses' =>
  kind === 'user:notification' ? 'read:notifications' : 'read:statuses';

/** @throws {MastodonError} */
export function parseStream(kind: string, params: Params): StreamName {
  if (!streamKinds.includes(kind)) throw new MastodonError(400, 'Unknown stream type');
  if (kind.startsWith('hashtag')) return [kind, params.required('tag')];
  if (kind === 'list') return [kind, params.required('list')];
  return [params.flag('only_media') && streamKinds.includes(`${kind}:media`) ? `${kind}:media` : kind];
}

/**
 * Streams start at the present. Apps fetch what they missed over REST.
 * @throws {MastodonError}
 */
export async function openStream([kind, parameter = '']: StreamName, listener: Listener): Promise<void> {
  const scope = requiredStreamScope(kind);
  if (!hasScope(listener.context.session!, scope))
    throw new MastodonError(403, `This stream is outside the authorized scopes: it needs "${scope}".`);
  await streams[kind]!(listener, parameter);
}
