import { withoutCleared, type NotificationFilter } from '../../../network/feeds/notifications/filter.ts';
import { commonKinds, isCommonKind, type NotificationRow } from '../../../network/feeds/notifications/notification.ts';
import { filterNotifications, getNotification } from '../../../network/feeds/notifications/service.ts';
import { mastodonTypeByKind } from '../../../network/feeds/web-push/apps/notification-types.ts';
import type { Context } from '../../../network/model/context.ts';
import { findUserByNumericId } from '../ids.ts';
import { findNotifyingMessage, notifyingMessages } from '../messages.ts';
import { filterReader, fromPages, fromRows, mergeReaders, type Reader } from '../readers.ts';
import type { Call } from '../route.ts';
import { dismissals, isDismissed, toExclusions } from './dismissals.ts';
import { actorOf, type NotificationSource } from './group-key.ts';
import type { MessageRow } from '../../../network/messaging/direct-messages/queries/messages.ts';

/** The notifications that a request asks for. */
export interface Selection {
  readonly context: Context;
  /** It does not cover direct messages. */
  readonly filter: NotificationFilter;
  /** Apps are notified of these too. */
  readonly messages: Reader<MessageRow>;
}

/** As in Mastodon, `account_id` includes filtered notifications. Apps use it to open a notification request. */
export async function selectNotifications({ params, context }: Call): Promise<Selection> {
  const [only, except, from] = [params.list('types'), params.list('exclude_types'), params.text('account_id')];
  const isWantedType = (type: string) => (only.length === 0 || only.includes(type)) && !except.includes(type);
  const [dismissed, actor] = await Promise.all([
    dismissals.read(context),
    from === undefined ? undefined : findUserByNumericId(from, context),
  ]);
  const { numericIds } = context.services;
  const kinds = actor === null ? [] : commonKinds.filter((kind) => isWantedType(mastodonTypeByKind[kind]));
  const includesStrangers = params.flag('include_filtered') ?? params.has('account_id');
  const cleared = numericIds.parseBound(dismissed.get('all') ?? '');
  const filter = { kinds, includesStrangers, actorId: actor?.id, clearedUpTo: cleared, except: toExclusions(dismissed, numericIds) };
  const isWantedMessage = (row: NotificationSource) => (!actor || actor.id === actorOf(row).id) && !isDismissed(row, dismissed, numericIds);

  const inbox: Reader<MessageRow> = (range) => notifyingMessages(context)(withoutCleared(range, filter));
  return { context, filter, messages: kinds.includes('MENTION') ? filterReader(inbox, isWantedMessage) : fromRows([]) };
}

/** Reads notifications and direct messages one by one. */
export function toReader({ context, filter, messages }: Selection): Reader<NotificationSource> {
  return mergeReaders<NotificationSource>([fromPages((range) => filterNotifications(context, range, filter)), messages]);
}

export async function findNotification(id: string, context: Context): Promise<NotificationRow | MessageRow | undefined> {
  const found = await getNotification(context, `${id}-${context.viewerId}`);
  const row = found && isCommonKind(found.kind) ? found : await findNotifyingMessage(id, context);
  return row && !isDismissed(row, await dismissals.read(context), context.services.numericIds) ? row : undefined;
}
