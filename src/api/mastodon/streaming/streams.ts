import { parseHashtag } from '../../../text/entities.ts';
import { listAt } from '../endpoints/lists.ts';
import { allows } from '../transport/access.ts';
import type { Params } from '../transport/params.ts';
import { found, Refusal } from '../transport/refusal.ts';
import { relayMessages } from './direct.ts';
import { relayEdits, relayFilterChanges, relayNotifications, relayPosts } from './sources.ts';
import type { Listener } from './sources.ts';
import { watchHashtagTimeline, watchHomeTimelineChanges, watchPublicTimeline } from '../../../network/feeds/timelines/service.ts';
import { watchListTimeline } from '../../../network/feeds/lists/service/read.ts';

/** As frames name it: `["user"]`, `["hashtag", "cats"]`. */
export type StreamName = readonly [kind: string, about?: string];

type Open = (listener: Listener, about: string) => Promise<void> | void;

const publicTimeline =
  (onlyMedia: boolean): Open =>
  (listener) => {
    relayPosts(listener, 'publicTimeline', watchPublicTimeline(listener.context, {}), onlyMedia);
  };

const hashtag: Open = (listener, tag) => {
  if (parseHashtag(tag) === undefined) throw new Refusal(400, '"tag" has letters, digits and underscores, and at least one letter.');
  relayPosts(listener, 'hashtagTimeline', watchHashtagTimeline(listener.context, { tag }));
};

const otherServers: Open = () => undefined;

const streams: Readonly<Record<string, Open>> = {
  async user(listener) {
    const { context } = listener;
    const mayBeNotified = allows(context.session!, 'read:notifications');
    relayPosts(listener, 'homeTimelineChanges', watchHomeTimelineChanges(context, {}));
    relayFilterChanges(listener);
    if (mayBeNotified) relayNotifications(listener);
    await Promise.all([relayEdits(listener), relayMessages(listener, mayBeNotified ? ['notification', 'delete'] : ['delete'])]);
  },
  'user:notification'(listener) {
    relayNotifications(listener);
    return relayMessages(listener, ['notification']);
  },
  direct: (listener) => relayMessages(listener, ['conversation', 'delete']),
  async list(listener, number) {
    const { context } = listener;
    const { id } = found(await listAt(number, context));
    relayPosts(listener, 'listTimeline', await watchListTimeline(context, { id }, true));
  },
  hashtag,
  'hashtag:local': hashtag,
  public: publicTimeline(false),
  'public:local': publicTimeline(false),
  'public:media': publicTimeline(true),
  'public:local:media': publicTimeline(true),
  'public:remote': otherServers,
  'public:remote:media': otherServers,
};

export const streamKinds = Object.keys(streams);

export const scopeOfStream = (kind: string): 'read:notifications' | 'read:statuses' =>
  kind === 'user:notification' ? 'read:notifications' : 'read:statuses';

/** @throws {Refusal} */
export function parseStream(kind: string, params: Params): StreamName {
  if (!streamKinds.includes(kind)) throw new Refusal(400, 'Unknown stream type');
  if (kind.startsWith('hashtag')) return [kind, params.required('tag')];
  if (kind === 'list') return [kind, params.required('list')];
  return [params.flag('only_media') && streamKinds.includes(`${kind}:media`) ? `${kind}:media` : kind];
}

/** Streams start at the present. Apps fetch what they missed over REST. @throws {Refusal} */
export async function openStream([kind, about = '']: StreamName, listener: Listener): Promise<void> {
  const scope = scopeOfStream(kind);
  if (!allows(listener.context.session!, scope))
    throw new Refusal(403, `This stream is outside the authorized scopes: it needs "${scope}".`);
  await streams[kind]!(listener, about);
}
