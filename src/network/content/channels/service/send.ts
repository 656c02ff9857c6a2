import { type Result, type IdempotentInput, toResult } from '../../../model/result.ts';
import { type UserId, type CommandId, idFromCommand } from '../../../../events/ids.ts';
import type { Context } from '../../../model/context.ts';
import { isProduct, viewerOf } from '../../../../gateway/context.ts';
import type { Command } from '../../../../actors/decider.ts';
import { sendCommand, parseClientCommandId } from '../../../../gateway/send-command.ts';
import { limits } from '../../../../config/limits.ts';

export type ChannelResult = Result<{ readonly channelId: UserId }>;

export interface ChannelInput extends IdempotentInput {
  readonly id: string;
}

/**
 * The `by` field of a command that needs a manager.
 * @throws UNAUTHENTICATED
 */
export const managerOf = (context: Context): { readonly by?: UserId } => (isProduct(context) ? {} : { by: viewerOf(context) });

/** These changes decide who can read private posts, so they are confirmed only once the read model shows them. */
export async function sendToChannel(
  context: Context,
  channelId: UserId,
  command: Command,
  commandId: string | null | undefined,
  field = 'id',
): Promise<ChannelResult> {
  const reply = await sendCommand(context, command, scopedCommandId(context, commandId), channelId);
  if (reply.accepted) await context.services.caughtUp.waitFor(['network'], reply.position, limits.caughtUpTimeoutMs);
  const result = toResult(reply, field, { channelId });
  return typeof commandId === 'string' ? { ...result, commandId: commandId as CommandId } : result;
}

/** All members share the channel's actor, but each chooses their own idempotency keys. */
export function scopedCommandId({ viewerId }: Context, input: string | null | undefined): string | undefined {
  const { commandId } = parseClientCommandId(input);
  return commandId && viewerId ? idFromCommand(viewerId, commandId) : commandId;
}

/** The generation of the release that added `NoteChannelRequest`. */
const noteGeneration = 9;

/**
 * Ends a request that has nothing to change. Its retry may find something, so the channel records the id with the fingerprint of the command that
 * the retry would send: `standsFor` is that command's type, followed by the values of its `fingerprint`.
 */
export async function unchanged(
  context: Context,
  channelId: UserId,
  commandId: string | null | undefined,
  standsFor: readonly [Command['type'], ...unknown[]],
): Promise<ChannelResult> {
  // A rejection is ignored: the channel may not exist, or this may be the retry of a request that made the change by another command.
  if (typeof commandId === 'string' && context.services.cluster.understands(noteGeneration))
    await sendCommand(context, { type: 'NoteChannelRequest', standsFor, byOperator: true }, scopedCommandId(context, commandId), channelId);
  return { ...(await currentResult(context, channelId)), ...parseClientCommandId(commandId) };
}

/** A result whose position includes everything that has been written. */
export async function currentResult({ services }: Context, channelId: UserId): Promise<ChannelResult> {
  const position = await services.logTail();
  return { ok: true, channelId, ...(position && { position }) };
}
