import type { DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { LiveStream } from '../../../gateway/live/live-stream.ts';
import { isRecord } from '../../../platform/json.ts';
import type { Logger } from '../../../platform/logger.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import type { Stop, Transport } from '../../../transport/transport.ts';
import { isBlocked } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/live-schema.ts';
import type { FeedItem } from '../../model/live/feed-item.ts';
import { SetsByKey } from '../../../platform/collections/large-collections.ts';
import { changesAccount, otherUserOf } from '../../model/live/account-events.ts';
import type { FeedEvent } from '../../feeds/timelines/pushes/who-gets-a-push.ts';
import { parseConversationId } from './events.ts';
import type { ConversationId, MessageId } from './events.ts';
import { hears, voices } from './rules.ts';

// A push holds ids alone, and the rest is read for its viewer when it is sent. So a slow client gets nothing that was deleted or blocked meanwhile.
// Messages come from the log. Marks are not in it, so gateways tell each other of them; one that is lost shows with the next change.

/** Empty: anything may have changed. */
export interface MessageChange {
  readonly conversationId?: ConversationId;
  readonly messageId?: MessageId;
  readonly deletedId?: MessageId;
  readonly updatedId?: MessageId;
}

interface Ports {
  readonly database: Session;
  readonly transport: Transport;
  readonly space: string;
  readonly logger: Logger;
}

type Stream = LiveStream<FeedItem>;
const kind = { type: 'ConversationMarked', format: 1 };

/** The field of a `MessageChange` that names the message of each event. */
const fieldOf = { MessageSent: 'messageId', MessageDeleted: 'deletedId', MessageLiked: 'updatedId', MessageUnliked: 'updatedId' } as const;
const changesMessage = (event: DomainEvent): event is Extract<DomainEvent, { type: keyof typeof fieldOf }> => event.type in fieldOf;

/** The subscriptions to messages of one gateway. */
export class MessageWatchers {
  readonly #ports: Ports;
  readonly #subject: string;
  readonly #hearing: Promise<Stop>;
  readonly #byViewer = new SetsByKey<UserId, Stream>();
  #position: Position | undefined;

  constructor(ports: Ports) {
    this.#ports = ports;
    this.#subject = `starling.${ports.space}.marks`;
    this.#hearing = ports.transport.subscribe(this.#subject, ({ type, format, body }) => {
      if (type !== kind.type || format !== kind.format || !isRecord(body) || !Array.isArray(body['users'])) return;
      const conversationId = parseConversationId(String(body['conversationId']));
      if (conversationId) this.#push(body['users'] as UserId[], { conversationId });
    });
    this.#hearing.catch((error: unknown) => ports.logger.warn({ err: error }, 'read marks of messages are not pushed'));
  }

  /** Returns what ends it. */
  join(viewerId: UserId, stream: Stream, position: Position): () => void {
    this.#position = position;
    this.#byViewer.add(viewerId, stream);
    stream.begin([this.#itemOf({})]);
    return () => this.#byViewer.remove(viewerId, stream);
  }

  /** Reaches these users on all gateways. */
  tellMarked(conversationId: ConversationId, users: readonly UserId[]): void {
    if (users.length > 0) this.#ports.transport.publish(this.#subject, { ...kind, body: { conversationId, users } });
  }

  /** Takes events that the read model has applied. */
  async hear(events: readonly FeedEvent[]): Promise<void> {
    const { database } = this.#ports;
    const written = events.flatMap(({ event }) => (changesMessage(event) ? event.messageId : []));
    const changed = events.flatMap(({ event, user }) => (changesAccount(event) ? user : []));
    const [readers, partners] = await Promise.all([findReaders(database, written), findPartners(database, changed)]);
    const askAgain = new Set(partners);
    for (const { event, user, position } of events) {
      this.#position = position;
      if (otherUserOf(event) !== undefined) askAgain.add(user);
      if (event.type === 'UserBlocked' || event.type === 'UserUnblocked') askAgain.add(event.blockedId);
      if (!changesMessage(event)) continue;
      const found = readers.get(event.messageId);
      if (found) this.#push(found.users, { conversationId: found.conversation, [fieldOf[event.type]]: event.messageId });
    }
    this.#push(askAgain, {});
  }

  async close(): Promise<void> {
    await this.#hearing.then((stop) => stop()).catch(() => undefined);
  }

  #push(users: Iterable<UserId>, change: MessageChange): void {
    for (const user of users) for (const stream of this.#byViewer.get(user)) stream.push(this.#itemOf(change));
  }

  #itemOf(messageChanges: MessageChange): FeedItem & { readonly messageChanges: MessageChange } {
    return { loaded: true, gone: false, position: this.#position!, messageChanges };
  }
}

interface Readers {
  readonly id: MessageId;
  readonly conversation: ConversationId;
  readonly users: readonly UserId[];
}

/** What somebody says who is not heard is pushed only into a conversation that one has anyway. */
async function findReaders(database: Session, ids: readonly MessageId[]): Promise<Map<MessageId, Readers>> {
  if (ids.length === 0) return new Map();
  const found = await database.query<Readers>({
    name: 'readers of messages',
    text: `select sent.id, sent.conversation, array(
        select mine.user_id::text from ${live}.conversations mine
        where mine.id = sent.conversation and not ${isBlocked('mine.user_id', 'sent.sender')}
          and (${hears('mine.user_id', 'sent.sender')} or exists (select from ${voices}))) as users
      from ${live}.sent_messages sent where sent.id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  return new Map(found.map((row) => [row.id, row]));
}

/** Everyone who shares a conversation with these users, even if they never wrote in it. */
async function findPartners(database: Session, users: readonly UserId[]): Promise<UserId[]> {
  if (users.length === 0) return [];
  const found = await database.query<{ user_id: UserId }>({
    // A deleted account has no rows in `conversations`.
    text: `select user_id from ${live}.conversations where id in (
      select id from ${live}.conversations where user_id = any($1::uuid[])
      union select conversation from ${live}.sent_messages where sender = any($1::uuid[]))`,
    values: [plainArray(users)],
  });
  return found.map((row) => row.user_id);
}
