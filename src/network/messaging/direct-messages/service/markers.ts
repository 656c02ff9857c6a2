import type { Command } from '../../../../actors/decider.ts';
import type { UserId } from '../../../../events/ids.ts';
import { positionParameter } from '../../../../events/position.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { Context } from '../../../model/context.ts';
import { waitForAtLeast, waitForLogTail } from '../../../model/read-your-writes.ts';
import { fail, type Failure, type Result } from '../../../model/result.ts';
import type { ConversationId } from '../events.ts';
import type { ConversationRow } from '../queries/conversations.ts';
import { markRead } from '../queries/marks.ts';
import { getConversation } from './conversations.ts';

export interface MarkerInput {
  readonly id: string;
  /** The number of a message. Defaults to the newest. */
  readonly upTo?: string | null;
}

export type MarkerResult = Result<{ readonly conversationId: ConversationId }>;

export function markConversationRead(context: Context, { id, upTo }: MarkerInput): Promise<MarkerResult> {
  return updateMarkers(context, id, (viewerId, found) => markRead(context.services.database, viewerId, found, parseUpTo(context, upTo)));
}

/** `update` may return the users whose subscriptions are notified of the change. The default is only the viewer. */
export async function updateMarkers(
  context: Context,
  id: string,
  update: (viewerId: UserId, found: ConversationRow) => Promise<UserId[] | Failure | void>,
): Promise<MarkerResult> {
  const viewerId = viewerOf(context);
  // Read receipts may have been turned off a moment ago.
  await waitForLogTail(context.services);
  const found = await getConversation(context, { id });
  if (found === undefined) return fail('conversation-not-found');
  const outcome = (await update(viewerId, found)) ?? [viewerId];
  if ('error' in outcome) return outcome;
  context.services.messageWatchers.publishMarkerChange(found.id, outcome);
  return { ok: true, conversationId: found.id };
}

export function parseUpTo({ services }: Context, upTo: MarkerInput['upTo']): string | null {
  if (upTo == null) return null;
  const position = services.numericIds.parse(upTo);
  if (position === undefined) throw badUserInput('"upTo" must be the number of a message.');
  return positionParameter(position);
}

/** Waits for the read model, because the payload has no position for clients to wait for. */
export async function recordSetting(context: Context, command: Command): Promise<Failure | void> {
  const reply = await sendCommand(context, command, null);
  return reply.accepted ? waitForAtLeast(context, ['network'], reply.position) : fail(reply.rejection);
}
