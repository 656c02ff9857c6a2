import type { GraphQLResolveInfo } from 'graphql';
import type { Command } from '../../../actors/decider.ts';
import { newTimedId, userIdOf } from '../../../events/ids.ts';
import type { UserId } from '../../../events/ids.ts';
import { Edge, connectionOf, pageRange, startOf } from '../../../gateway/connections.ts';
import type { PageArguments, Since } from '../../../gateway/connections.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { findOther, readHandle } from '../../model/lookups.ts';
import { asksForCounts } from '../../model/graphql/asks-for-counts.ts';
import { createPageLoader } from '../../model/page-loader.ts';
import { waitForAtLeast, waitForLogTail } from '../../model/read-your-writes.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { withoutMutedWords } from '../../graph/filters/muted-words.ts';
import { checkStorable } from '../../model/storable.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import { userErrorMessages } from '../../errors.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { postEdge } from '../../model/edges.ts';
import { parseListId, parseListTitle } from './events.ts';
import type { ListId, ReplyPolicy } from './events.ts';
import { findLists, readMembers } from './queries.ts';
import type { ListRow } from './queries.ts';
import { readListTimeline } from './timeline.ts';

type Input<Field extends string> = { readonly input: Readonly<Record<Field, string>> & { readonly commandId?: string | null } };

/** `listId`: of an accepted command. */
interface ListPayload extends Payload {
  readonly listId?: ListId;
}

/** A value of the GraphQL enum. */
type ReplyPolicyName = Uppercase<ReplyPolicy>;
export const nameOfReplyPolicy = (policy: ReplyPolicy) => policy.toUpperCase() as ReplyPolicyName;
const replyPolicyOf = (name: ReplyPolicyName) => name.toLowerCase() as ReplyPolicy;

export const lists = {
  Query: {
    async lists(_: unknown, args: { with?: string | null } & AtLeast, context: Context) {
      const { database, namespace } = context.services;
      const viewerId = viewerOf(context);
      await waitForAtLeast(context, ['network'], args.atLeast);
      if (typeof args.with !== 'string') return findLists(database, viewerId);
      const handle = readHandle(args.with);
      return handle ? findLists(database, viewerId, { member: userIdOf(handle, namespace) }) : [];
    },

    list: (_: unknown, { id, atLeast }: { id: string } & AtLeast, context: Context) => findList(id, context, atLeast),

    // Lists share their edges with homes, and so the kind of their cursors.
    async listTimeline(_: unknown, args: { id: string } & PageArguments & AtLeast, context: Context) {
      const { database, logId } = context.services;
      const range = pageRange(args, 'home', logId);
      const listId = await demandList(args.id, context, args.atLeast);
      return withoutMutedWords(context, 'home', range, async (part) =>
        connectionOf(await readListTimeline(database, logId, viewerOf(context), listId, part), logId, (row) => postEdge('home', row)),
      );
    },
  },

  Mutation: {
    createList(_: unknown, { input }: Input<'title'> & { input: { replyPolicy?: ReplyPolicyName | null } }, context: Context) {
      const id = newTimedId(context.services.clock, context.services.random);
      const policy = input.replyPolicy && { replyPolicy: replyPolicyOf(input.replyPolicy) };
      return sendTitled((listId, title) => ({ type: 'CreateList', listId, title, ...policy }), { input: { ...input, id } }, context);
    },
    renameList: (_: unknown, args: Input<'id' | 'title'>, context: Context) =>
      sendTitled((listId, title) => ({ type: 'RenameList', listId, title }), args, context),
    setListReplyPolicy: (_: unknown, args: Input<'id'> & { input: { replyPolicy: ReplyPolicyName } }, context: Context) =>
      send((listId) => ({ type: 'SetListReplyPolicy', listId, replyPolicy: replyPolicyOf(args.input.replyPolicy) }), args, 'id', context),
    deleteList: (_: unknown, args: Input<'id'>, context: Context) =>
      send((listId) => ({ type: 'DeleteList', listId }), args, 'id', context),

    async addToList(_: unknown, args: Input<'id' | 'handle'>, context: Context) {
      const viewerId = viewerOf(context);
      const memberId = await findOther(args.input.handle, context);
      if (memberId === undefined) return refused('user-not-found', 'input', 'handle');
      if (memberId !== viewerId && !(await isFollowed(memberId, context))) return refused('member-not-followed', 'input', 'handle');
      return send((listId) => ({ type: 'AddToList', listId, memberId }), args, 'handle', context);
    },

    /** Also somebody who is away. */
    removeFromList(_: unknown, args: Input<'id' | 'handle'>, context: Context) {
      viewerOf(context);
      const handle = readHandle(args.input.handle);
      if (handle === undefined) return refused('user-not-found', 'input', 'handle');
      const memberId = userIdOf(handle, context.services.namespace);
      return send((listId) => ({ type: 'RemoveFromList', listId, memberId }), args, 'handle', context);
    },
  },

  Subscription: {
    async listTimeline(_: unknown, args: { id: string } & Since, context: Context, info: GraphQLResolveInfo) {
      const { services } = context;
      const listId = await demandList(args.id, context);
      return services.liveFeed.listTimeline(viewerOf(context), listId, startOf(args, 'home', services), asksForCounts(info));
    },
  },

  List: {
    replyPolicy: ({ replyPolicy }: ListRow) => nameOfReplyPolicy(replyPolicy),

    async members({ id }: ListRow, args: PageArguments, context: Context) {
      const { database, logId } = context.services;
      const kind = `members/${id}`;
      const loader = context.loaders.once('members of lists', () =>
        createPageLoader((ids: readonly ListId[], range) => readMembers(database, logId, viewerOf(context), ids, range)),
      );
      const page = await loader.load(id, pageRange(args, kind, logId));
      return connectionOf(page, logId, ({ position, user }) => new Edge(kind, position, user.id, user));
    },
  },

  ListPayload: {
    list: ({ listId, position }: ListPayload, _: unknown, context: Context) => (listId ? findList(listId, context, position) : null),
  },
};

async function findList(typed: string, context: Context, atLeast?: AtLeast['atLeast']): Promise<ListRow | null> {
  const [viewerId, id] = [viewerOf(context), parseListId(typed)];
  await waitForAtLeast(context, ['network'], atLeast);
  return (id && (await findLists(context.services.database, viewerId, { id }))[0]) ?? null;
}

/** It may have been made a moment ago. @throws BAD_USER_INPUT */
async function demandList(typed: string, context: Context, atLeast?: AtLeast['atLeast']): Promise<ListId> {
  const list = (await findList(typed, context, atLeast)) ?? (await findList(typed, context, await context.services.logTail()));
  if (list === null) throw badUserInput(userErrorMessages['list-not-found']);
  return list.id;
}

/** The actor cannot tell a follow from a request, nor from one that the other has ended. */
async function isFollowed(other: UserId, { loaders, services }: Context): Promise<boolean> {
  await waitForLogTail(services);
  return (await loaders.relations.clear(other).load(other)).follows;
}

function sendTitled(commandFor: (id: ListId, title: string) => Command, args: Input<'id' | 'title'>, context: Context) {
  viewerOf(context);
  checkStorable(args.input.title, 'title');
  const title = parseListTitle(args.input.title);
  if (title === undefined) return refused('title-invalid', 'input', 'title');
  return send((listId) => commandFor(listId, title), args, 'title', context);
}

async function send(commandFor: (id: ListId) => Command, { input }: Input<'id'>, field: string, context: Context): Promise<ListPayload> {
  viewerOf(context);
  const listId = parseListId(input.id);
  if (listId === undefined) return refused('list-not-found', 'input', 'id');
  const result = await sendCommand(context, commandFor(listId), input.commandId);
  if (result.accepted) return { ...payloadOf(result, field), listId: result.listId ?? listId };
  return payloadOf(result, result.rejection === 'list-not-found' ? 'id' : field);
}
