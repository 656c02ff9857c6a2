import { placeOf, positionOf, positionOfNumber } from '../../events/position.ts';
import { viewerOf } from '../../gateway/context.ts';
import { readPage } from '../../projections/pages.ts';
import type { List } from '../../projections/pages.ts';
import type { Context } from '../../network/model/context.ts';
import { live } from '../../network/model/live-schema.ts';
import { messages } from '../../network/messaging/direct-messages/resolvers.ts';
import { conversationStates } from '../../network/messaging/direct-messages/queries/conversations.ts';
import { findMessage, rows } from '../../network/messaging/direct-messages/queries/messages.ts';
import type { MessageRow } from '../../network/messaging/direct-messages/queries/messages.ts';
import { ownDeliveries } from '../../network/messaging/direct-messages/queries/rules.ts';
import { fromPages } from './paging.ts';
import type { Reader } from './paging.ts';
import { found } from './transport/refusal.ts';

export async function messageAt(number: string, { services, viewerId }: Context): Promise<MessageRow | undefined> {
  const position = positionOfNumber(services.logId, number);
  return position && viewerId ? findMessage(services, viewerId, position) : undefined;
}

export const conversationAround = async (message: MessageRow, context: Context) =>
  found(await messages.Message.conversation(message, null, context));

/** Across the viewer's conversations, what is heard there. */
export const heardMessages = readerOf('heard messages', 'true');

/** Apps learn of a message by a mention. */
export const notifyingMessages = readerOf('notifying messages', 'got.sender <> $3 and not mine.is_request and not mine.muted');

/** Finds a message only if it is among the viewer's notifications. */
export async function notifyingMessageAt(number: string, context: Context): Promise<MessageRow | undefined> {
  const position = positionOfNumber(context.services.logId, number);
  if (position === undefined) return undefined;
  const neighbor = (distance: bigint) => positionOf(position.logId, placeOf(position) + distance);
  return (await notifyingMessages(context)({ take: 'first', count: 1, after: neighbor(1n), before: neighbor(-1n) })).rows[0];
}

function readerOf(name: string, isWanted: string): (context: Context) => Reader<MessageRow> {
  const list: List = {
    name,
    schema: live,
    with: `own as materialized (${conversationStates} where mine.user_id = $3),`,
    entries: (condition) => `select * from (select newest.* from own mine cross join lateral (
      select * from ${ownDeliveries} and got.sender = any(mine.heard) and ${isWanted} and ${condition}) newest) heard where ${condition}`,
  };
  return (context) =>
    fromPages((range) => readPage(context.services.database, context.services.logId, list, rows, range, [viewerOf(context)]));
}
