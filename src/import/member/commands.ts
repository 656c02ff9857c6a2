import assert from 'node:assert';
import type { CommandRequest } from '../../actors/command-attempt.ts';
import type { CommandClient } from '../../actors/command-client.ts';
import { type Command, definitionOf } from '../../actors/decider.ts';
import type { CommandReply } from '../../actors/messages.ts';
import { createNetworkContext } from '../../api/context.ts';
import { limits } from '../../config/limits.ts';
import type { EventLog } from '../../events/event-log.ts';
import type { UserId } from '../../events/ids.ts';
import { type CommandResult, viewerOf } from '../../gateway/context.ts';
import { hasCode } from '../../gateway/errors.ts';
import { decider } from '../../network/commands.ts';
import type { ImportPost } from '../../network/content/posts/commands.ts';
import type { Context } from '../../network/model/context.ts';
import { live } from '../../network/model/sql/live-schema.ts';
import type { PostId } from '../../network/model/values/post-id.ts';
import {
  addCount,
  addSkippedAccounts,
  type ImportedKind,
  ImportStopped,
  type ImportTask,
  type SkipReason,
} from '../../network/integration/import/importer.ts';
import { isBlocked, isInactive } from '../../network/visibility/accounts-sql.ts';
import type { Throttle } from '../../platform/throttle.ts';
import { applyOnce } from '../sending/apply-once.ts';
import { throttledCommands } from '../sending/throttled-commands.ts';
import { draftOfNewPost, findDefaultAudience } from '../../network/content/posts/rule.ts';
import { isInLockedThread } from '../../network/content/thread-locks/queries.ts';

/**
 * The only commands that an upload can cause. An imported edit is not among them, because it would change a post without notifying the
 * people who have shared it.
 */
const allowed: { readonly [Type in Command['type']]?: ImportedKind } = {
  ImportPost: 'posts',
  FollowUser: 'follows',
  BlockUser: 'blocksAndMutes',
  MuteUser: 'blocksAndMutes',
  ChangeLock: 'settings',
  UpdateProfile: 'settings',
  ChangeFaces: 'settings',
  SetFollowOptions: 'follows',
  FollowTag: 'settings',
  MuteWord: 'settings',
  CreateFilter: 'settings',
  PinPost: 'settings',
  CreateList: 'settings',
  AddToList: 'settings',
};

/** The reader skips every rejected command, whatever the reason. */
const skippedReply: CommandReply = { outcome: 'rejected', rejection: 'post-rejected' };

/** Every command of a member's import passes through here. It applies the rules that the use cases apply, and counts the outcomes. */
export class MemberCommands {
  readonly #task: ImportTask;
  readonly #commands: Pick<CommandClient, 'sendAll'>;
  readonly #skippedPosts = new Set<PostId>();

  constructor(task: ImportTask, throttle: Throttle, log: EventLog) {
    const { services } = task.context;
    this.#task = task;
    this.#commands = applyOnce(
      throttledCommands({ commands: services.commands, clock: services.clock, readSide: services, throttle }),
      log,
    );
  }

  /** @throws {ImportStopped} */
  async sendAll(user: UserId, requests: readonly CommandRequest[]): Promise<CommandReply[]> {
    const { services, session, clientInfo, hasServerKey } = this.#task.context;
    // Loaders cache what they read, and an import can take hours.
    const context = createNetworkContext(services, session, clientInfo, hasServerKey);
    assert(user === viewerOf(context), 'an import tried to act as another user');
    const replies = requests.map(() => skippedReply);
    const posts: { readonly index: number; readonly request: CommandRequest }[] = [];
    for (const [index, original] of requests.entries()) {
      const command = await this.#screen(context, original.command);
      if (typeof command === 'string') this.#skip(original.command, command);
      else if (command.type === 'ImportPost') posts.push({ index, request: { ...original, command } });
      else replies[index] = await this.#sendRateLimited(context, { ...original, command });
    }
    const [first, ...others] = posts.map(({ request }) => request);
    if (first === undefined) return replies;
    await this.#task.charge(
      'posts',
      posts.reduce((sum, { request }) => sum + weightOf(request.command), 0),
    );
    const sent = await this.#commands.sendAll(user, [first, ...others]);
    for (const [at, { index, request }] of posts.entries()) replies[index] = this.#count(request.command, sent[at]!);
    return replies;
  }

  /** Returns the command to send, or the reason to skip it. */
  async #screen(context: Context, unchecked: Command): Promise<Command | SkipReason> {
    if (allowed[unchecked.type] === undefined) return unchecked.type === 'EditPost' ? 'edits' : 'other';
    const command = definitionOf(unchecked, decider).parse({ ...unchecked });
    if (command === undefined) return 'invalid';
    if (command.type === 'ImportPost') return this.#screenPost(context, command);
    if (command.type !== 'FollowUser') return command;
    const text = `select handle from ${live}.users where id = $2 and ${isBlocked('$1::uuid', '$2::uuid')}`;
    const [blocked] = await context.services.database.query<{ handle: string }>({ text, values: [viewerOf(context), command.followeeId] });
    if (blocked) addSkippedAccounts(this.#task.report, [blocked.handle]);
    return blocked ? 'accounts' : command;
  }

  async #screenPost(
    context: Context,
    { inReplyTo, details: { quote, ...rest } = {}, ...post }: ImportPost,
  ): Promise<ImportPost | SkipReason> {
    // Linking only to the member's own posts respects everybody else's blocks, and their reply and quote controls.
    const isLinkable = (other: ImportPost['inReplyTo']) => other?.authorId === context.viewerId && !this.#skippedPosts.has(other.postId);
    const parent = isLinkable(inReplyTo) && !(await isInLockedThread(context.services.database, inReplyTo!.postId)) ? inReplyTo : undefined;
    const details = { ...rest, ...(quote && isLinkable(quote) && { quote }) };
    const closed = post.closed ?? (await findDefaultAudience(context));
    const command: ImportPost = {
      ...post,
      ...(closed && { closed }),
      ...(Object.keys(details).length > 0 && { details }),
      ...(parent ? { inReplyTo: parent } : inReplyTo && { history: { ...post.history, parentUnavailable: true } }),
    };
    return (await context.services.postRule?.(context, draftOfNewPost(command))) === undefined ? command : 'rejected';
  }

  async #sendRateLimited(context: Context, request: CommandRequest): Promise<CommandReply> {
    const { commandId } = request;
    let reply = skippedReply;
    const send = async (command: Command): Promise<CommandResult> => {
      reply = (await this.#commands.sendAll(viewerOf(context), [{ ...request, command }]))[0]!;
      if (reply.outcome === 'accepted') return { accepted: true, ...reply, commandId };
      if (reply.outcome === 'rejected') return { accepted: false, rejection: reply.rejection, commandId };
      throw new ImportStopped('interrupted');
    };
    try {
      await (context.services.gate?.(context, request.command, send) ?? send(request.command));
    } catch (error) {
      if (!hasCode(error, 'RATE_LIMITED')) throw error;
    }
    return this.#count(request.command, reply);
  }

  #count(command: Command, reply: CommandReply): CommandReply {
    const { report } = this.#task;
    if (reply.outcome === 'rejected') {
      if (reply.rejection === 'account-suspended' || reply.rejection === 'user-not-found') throw new ImportStopped('account-inactive');
      if (reply.rejection !== 'command-id-reused') this.#skip(command, reply.rejection === 'too-fast' ? 'rateLimited' : 'other');
    } else if (reply.outcome === 'accepted' && !reply.repeated) {
      if (command.type === 'ChangeLock') report.madePrivate = true;
      // The options are part of their follow.
      else if (command.type !== 'SetFollowOptions') addCount(report.imported, allowed[command.type]!);
      if (command.type === 'ImportPost') addCount(report.imported, 'images', command.details?.media?.length ?? 0);
    } else if (reply.outcome === 'accepted' && command.type === 'FollowUser') addCount(report.skipped, 'existing');
    return reply;
  }

  #skip(command: Command, reason: SkipReason): void {
    // Otherwise anyone could follow the account and read the followers-only posts that come next.
    if (command.type === 'ChangeLock') throw new ImportStopped('interrupted');
    if (command.type === 'ImportPost') this.#skippedPosts.add(command.postId);
    addCount(this.#task.report.skipped, reason);
  }
}

/** @throws {ImportStopped} if the member has been suspended or deleted. */
export async function requireActive(context: Context): Promise<void> {
  const inactive = await context.services.database.query({ text: `select where ${isInactive('$1::uuid')}`, values: [viewerOf(context)] });
  if (inactive.length > 0) throw new ImportStopped('account-inactive');
}

function weightOf(post: Command): number {
  return Math.ceil(Buffer.byteLength(JSON.stringify(post)) / limits.ownImportPostBytes);
}
