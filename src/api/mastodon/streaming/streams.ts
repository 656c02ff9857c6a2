import { viewerOf } from '../../../gateway/context.ts';
import { parseHashtag } from '../../../text/entities.ts';
import { listAt } from '../endpoints/lists.ts';
import { allows } from '../transport/access.ts';
import type { Params } from '../transport/params.ts';
import { found, Refusal } from '../transport/refusal.ts';
import { relayMessages } from './direct.ts';
import { relayEdits, relayFilterChanges, relayNotifications, relayPosts } from './sources.ts';
import type { Listener } from './sources.ts';

/** As frames name it: `["user"]`, `["hashtag", "cats"]`. */
export type StreamName = readonly [kind: string, about?: string];

type Open = (listener: Listener, about: string) => Promise<void> | void;

const everybody =
  (onlyMedia: boolean): Open =>
  (listener) => {
    const { services, viewerId } = listener.context;
    relayPosts(listener, 'publicTimeline', services.liveFeed.publicTimeline(viewerId, null, undefined), onlyMedia);
  };

const hashtag: Open = (listener, typed) => {
  const { services, viewerId } = listener.context;
  const tag = parseHashtag(typed);
  if (tag === undefined) throw new Refusal(400, '"tag" has letters, digits and underscores, and at least one letter.');
  relayPosts(listener, 'hashtagTimeline', services.liveFeed.publicTimeline(viewerId, tag.key, undefined));
};

const otherServers: Open = () => undefined;

const streams: Readonly<Record<string, Open>> = {
  async user(listener) {
    const { context } = listener;
    const mayBeNotified = allows(context.session!, 'read:notifications');
    relayPosts(listener, 'homeTimelineChanges', context.services.liveFeed.homeTimelineChanges(viewerOf(context), undefined));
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
    relayPosts(listener, 'listTimeline', context.services.liveFeed.listTimeline(viewerOf(context), id, undefined));
  },
  hashtag,
  'hashtag:local': hashtag,
  public: everybody(false),
  'public:local': everybody(false),
  'public:media': everybody(true),
  'public:local:media': everybody(true),
  'public:remote': otherServers,
  'public:remote:media': otherServers,
};

export const streamKinds = Object.keys(streams);

export const scopeOfStream = (kind: string) => (kind === 'user:notification' ? 'read:notifications' : 'read:statuses');

/** @throws {Refusal} */
export function parseStream(kind: string, params: Params): StreamName {
  if (!streamKinds.includes(kind)) throw new Refusal(400, 'Unknown stream type');
  if (kind.startsWith('hashtag')) return [kind, params.required('tag')];
  if (kind === 'list') return [kind, params.required('list')];
  return [params.flag('only_media') && streamKinds.includes(`${kind}:media`) ? `${kind}:media` : kind];
}

/** From now on: apps ask for what they have missed. @throws {Refusal} */
export async function openStream([kind, about = '']: StreamName, listener: Listener): Promise<void> {
  const scope = scopeOfStream(kind);
  if (!allows(listener.context.session!, scope))
    throw new Refusal(403, `This stream is outside the authorized scopes: it needs "${scope}".`);
  await streams[kind]!(listener, about);
}
