import type { UserId } from '../../../events/ids.ts';
import type { NumericIds } from '../../../events/numeric-ids.ts';
import { apiError } from '../../../gateway/errors.ts';
import { toIsoTime } from '../../../platform/iso-time.ts';
import { Semaphore } from '../../../platform/semaphore.ts';
import { type Queryable, plainArray } from '../../../projections/postgres/database.ts';
import {
  emojiOf,
  isUnread,
  notificationId,
  type NotificationKind,
  type NotificationRow,
  type RemovalNotice,
} from '../../feeds/notifications/notification.ts';
import { findNotifications } from '../../feeds/notifications/queries.ts';
import type { Candidate } from '../../feeds/notifications/recipients.ts';
import { shouldNotify } from '../../messaging/direct-messages/policy.ts';
import { findConversation } from '../../messaging/direct-messages/queries/conversations.ts';
import { findMessage } from '../../messaging/direct-messages/queries/messages.ts';
import { decodeData, type Data } from '../../model/values/data.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { formatPosition, comparePositions } from '../../../events/position.ts';
import type { CurrentSettings } from '../../model/settings/current-settings.ts';

/** The public form of a notification, without its cursor. client/src/notifications.ts describes the fields. */
export interface FeedNotification {
  readonly kind: NotificationKind | 'MESSAGE';
  readonly time: string;
  readonly position: string;
  readonly userId: UserId;
  readonly externalId: string | null;
  readonly actor: { readonly id: UserId; readonly externalId: string | null; readonly name: string; readonly data: Data | null };
  readonly notificationId: string | null;
  readonly postId: string | null;
  readonly conversationId: string | null;
  readonly record: { readonly collection: string; readonly key: string; readonly data: Data | null } | null;
  /** Present only for a like. */
  readonly emoji?: string;
  /** Present only for the kinds about channels. */
  readonly channel?: { readonly id: UserId; readonly externalId: string | null; readonly name: string; readonly reason: string | null };
  /** Present only for the removal of a post. */
  readonly removal?: RemovalNotice;
}

export interface ItemPorts {
  readonly database: Queryable;
  readonly numericIds: NumericIds;
  readonly settings: CurrentSettings;
}

type Found = Pick<FeedNotification, 'kind' | 'notificationId' | 'postId' | 'conversationId' | 'record' | 'emoji' | 'removal'> &
  Pick<NotificationRow, 'actor' | 'channel'>;

/** Each message needs its own queries, which must leave connections for other requests. */
const messagesAtOnce = 4;

/**
 * Returns one entry for each candidate, which is undefined if the user is not notified.
 * @throws NOT_CAUGHT_UP
 */
export async function loadItems(ports: ItemPorts, candidates: readonly Candidate[]): Promise<(FeedNotification | undefined)[]> {
  const reachable = await findLocalUsers(ports.database, [...new Set(candidates.map(({ recipient }) => recipient))]);
  const wanted = candidates.filter(({ recipient, reason }) => reason !== 'backdated' && reachable.has(recipient));
  const found = await loadNotifications(
    ports,
    wanted.filter(({ reason }) => reason !== 'message'),
  );
  const semaphore = new Semaphore(messagesAtOnce);
  const messages = wanted.filter(({ reason }) => reason === 'message');
  await Promise.all(messages.map((each) => semaphore.run(async () => found.set(each, await loadMessage(ports, each)))));
  const named = [...found].flatMap(([{ recipient }, each]) => (each ? [recipient, each.actor.id, each.channel?.id ?? recipient] : []));
  const externalIds = await findExternalIds(ports.database, [...new Set(named)]);
  return candidates.map((candidate) => {
    const { recipient, cause } = candidate;
    const notification = found.get(candidate);
    if (notification === undefined) return undefined;
    const {
      kind,
      actor: { id, name, data },
      channel,
      ...subject
    } = notification;
    return {
      kind,
      time: toIsoTime(cause.time),
      position: formatPosition(cause.position),
      userId: recipient,
      externalId: externalIds.get(recipient) ?? null,
      actor: { id, externalId: externalIds.get(id) ?? null, name, data: decodeData(data) },
      ...subject,
      ...(channel && {
        channel: {
          id: channel.id,
          externalId: externalIds.get(channel.id) ?? null,
          name: channel.name,
          reason: subject.removal?.reason ?? null,
        },
      }),
    };
  });
}

/** Those users who are local and active. */
async function findLocalUsers(db: Queryable, ids: readonly UserId[]): Promise<Set<UserId>> {
  const rows = await db.query<{ id: UserId }>({
    name: 'notified users',
    text: `select id from ${live}.users where id = any($1::uuid[]) and host is null and not ${isInactive('users.id')}`,
    values: [plainArray(ids)],
  });
  return new Set(rows.map(({ id }) => id));
}

async function findExternalIds(db: Queryable, ids: readonly UserId[]): Promise<Map<UserId, string>> {
  if (ids.length === 0) return new Map();
  const rows = await db.query<{ user_id: UserId; external_id: string }>({
    name: 'external ids of notifications',
    text: `select user_id, external_id from ${live}.external_users where user_id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  return new Map(rows.map(({ user_id, external_id }) => [user_id, external_id]));
}

async function loadNotifications({ database, numericIds, settings }: ItemPorts, candidates: readonly Candidate[]) {
  const found = new Map<Candidate, Found | undefined>();
  const last = candidates.at(-1)?.cause.position;
  if (last === undefined) return found;
  const keys = candidates.map(({ recipient, cause }) => ({ recipient, position: cause.position, groupThreads: cause.groupThreads }));
  const { position, notifications } = await findNotifications(database, last.logId, keys);
  // The read model can briefly move backwards when a replay replaces its tables.
  if (position === null || comparePositions(position, last) < 0) throw apiError('NOT_CAUGHT_UP');
  for (const [index, row] of notifications.entries()) {
    // A post that has been read ends its series, so each of them would count as a first one.
    if (row === null || row.isQuiet || (row.seriesId && !isUnread(row))) continue;
    const { kind, actor, postId, channel, removal } = row;
    const record = row.record ? { ...row.record, data: decodeData(row.record.data) } : null;
    const emoji = emojiOf(settings, row);
    found.set(candidates[index]!, {
      kind,
      actor,
      notificationId: notificationId(numericIds, row),
      postId,
      conversationId: null,
      record,
      ...(emoji && { emoji }),
      ...(channel && { channel }),
      ...(removal && { removal }),
    });
  }
  return found;
}

/** The text is omitted, because anyone can read a lock screen. */
async function loadMessage({ database }: ItemPorts, { recipient, cause: { position } }: Candidate): Promise<Found | undefined> {
  const message = await findMessage({ database, logId: position.logId }, recipient, position);
  const conversation = message && (await findConversation(database, recipient, message.conversationId));
  if (!message || !conversation || !shouldNotify(conversation, message)) return undefined;
  return { kind: 'MESSAGE', actor: message.sender, notificationId: null, postId: null, conversationId: conversation.id, record: null };
}
