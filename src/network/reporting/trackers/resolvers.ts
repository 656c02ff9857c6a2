import { newCommandId } from '../../../events/ids.ts';
import type { CommandId, UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { SourceType } from './message.ts';
import { parseKeywords } from './matcher.ts';
import type { KeptMessage, TrackerRow } from './store.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { pageRange, parseCursor, startOfLog } from '../../../gateway/connections.ts';
import type { CursorKind, PageArguments } from '../../../gateway/connections.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { Loaders } from '../../model/loaders.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import { parseChosenId, viewerOf } from '../../../gateway/context.ts';
import { checkStorable } from '../../model/storable.ts';
import { refused } from '../../model/payloads.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { isUuid } from './find.ts';
import { connectionOfRows, numberRange, rowEdge } from './pages.ts';
import { readVisible, visibleTo } from './visible.ts';
import { followTracker } from './stream.ts';

interface LaunchInput {
  readonly track: readonly string[];
  readonly source: SourceType;
  readonly endpoint?: string | null;
  readonly commandId?: string | null;
}

interface TrackerPayload extends Payload {
  readonly tracker?: TrackerRow;
}

const kindOf = (tracker: string): CursorKind => `tracked/${tracker}`;

export const trackers = {
  Query: {
    async trackers(_: unknown, args: PageArguments & AtLeast, context: Context) {
      const { services } = context;
      const range = pageRange(args, 'trackers', services.logId);
      await waitForAtLeast(context, ['network'], args.atLeast);
      const rows = await services.trackers.list(viewerOf(context), numberRange(range));
      return connectionOfRows(rows, range, 'trackers', await positionNow(context));
    },

    async tracker(_: unknown, { id }: { id: string }, context: Context): Promise<TrackerRow | null> {
      return findOwn(context, id);
    },
  },

  Mutation: {
    async launchTracker(_: unknown, { input }: { input: LaunchInput }, context: Context): Promise<TrackerPayload> {
      const { services } = context;
      const owner = viewerOf(context);
      for (const keyword of input.track) checkStorable(keyword, 'track');
      const track = parseKeywords(input.track);
      if (track === undefined) return refused('track-invalid', 'input', 'track');
      const name = { type: input.source, name: input.endpoint ?? null };
      const source = services.trackerSources(name);
      if (source === undefined) return refused('source-not-allowed', 'input', 'endpoint');
      const commandId = readCommandId(input.commandId, context);
      const tracker = await services.trackers.launch(owner, { commandId, track, source: name, now: () => source.now() });
      if (tracker === null) return refused('too-many-trackers');
      const isAnother = tracker.source !== name.type || tracker.endpoint !== name.name || tracker.track.join('\n') !== track.join('\n');
      if (isAnother) return refused('command-id-reused', 'input', 'commandId');
      return { tracker, commandId, position: await positionNow(context), userErrors: [] };
    },

    async stopTracker(
      _: unknown,
      { input }: { input: { id: string; commandId?: string | null } },
      context: Context,
    ): Promise<TrackerPayload> {
      const owner = viewerOf(context);
      const commandId = readCommandId(input.commandId, context);
      const tracker = isUuid(input.id) ? await context.services.trackers.stop(owner, input.id) : null;
      if (tracker === null) return refused('tracker-not-found', 'input', 'id');
      return { tracker, commandId, position: await positionNow(context), userErrors: [] };
    },
  },

  Subscription: {
    async trackedMessages(_: unknown, args: { trackerId: string; after?: string | null; since?: Position | null }, context: Context) {
      const { trackers: store, clock, logId } = context.services;
      if (typeof args.after === 'string' && args.since) throw badUserInput('Resume "after" a cursor or "since" a position, not both.');
      const tracker = await findOwn(context, args.trackerId);
      if (tracker === null) throw badUserInput('You have no such tracker.');
      const kind = kindOf(tracker.id);
      const after = typeof args.after === 'string' ? String(parseCursor(kind, args.after, logId).commit) : undefined;
      const newest = await store.messages(tracker.id, { take: 'first', count: 1 });
      // A position tells nothing of messages from elsewhere: whoever has one gets all.
      const from = after ?? (args.since ? '0' : (newest[0]?.number ?? '0'));
      return followTracker({
        store,
        tracker: tracker.id,
        after: from,
        clock,
        // A loader remembers what it has read, and this goes on for long.
        visible: (messages) => visibleTo({ loaders: new Loaders(context.services, context.viewerId) }, messages),
        edgeOf: (message) => rowEdge(kind, message, logId),
      });
    },
  },

  Tracker: {
    speed: ({ amount, elapsedSeconds }: TrackerRow) => (elapsedSeconds === 0 ? 0 : amount / elapsedSeconds),
    async messages({ id }: TrackerRow, args: PageArguments, context: Context) {
      const kind = kindOf(id);
      const range = pageRange(args, kind, context.services.logId);
      const rows = await readVisible(context, id, numberRange(range));
      return connectionOfRows(rows, range, kind, await positionNow(context));
    },
  },

  TrackedMessage: {
    id: ({ number }: KeptMessage) => `tracked-${number}`,
    authorName: async ({ postId, authorId, authorName }: KeptMessage, _: unknown, { loaders }: Context) =>
      postId === null ? authorName : ((await loaders.users.load(authorId as UserId))?.handle ?? ''),
    text: async ({ postId, text }: KeptMessage, _: unknown, { loaders }: Context) =>
      postId === null ? text : ((await loaders.posts.load(postId))?.text ?? ''),
    post: ({ postId }: KeptMessage, _: unknown, { loaders }: Context) => (postId === null ? null : loaders.posts.load(postId)),
  },
};

function findOwn(context: Context, id: string): Promise<TrackerRow | null> {
  const owner = viewerOf(context);
  return isUuid(id) ? context.services.trackers.find(owner, id) : Promise.resolve(null);
}

function readCommandId(typed: string | null | undefined, { services }: Context): CommandId {
  return parseChosenId(typed).commandId ?? newCommandId(services.random);
}

/** Trackers are not in the log: their position is that of everything else. */
async function positionNow({ services }: Context): Promise<Position> {
  return (await services.logTail()) ?? startOfLog(services.logId);
}
