import type { DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { LiveStream } from '../../../gateway/live/live-stream.ts';
import { isRecord } from '../../../platform/json.ts';
import type { Logger } from '../../../platform/logger.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Stop, Transport } from '../../../transport/transport.ts';
import type { FeedItem } from '../../model/live/feed-item.ts';
import { SetsByKey } from '../../../platform/collections/large-collections.ts';
import { changesAccount, otherUserOf } from '../../model/live/account-events.ts';
import type { FeedEvent } from '../../model/live/watchers.ts';
import { parseConversationId, type ConversationId, type MessageId } from './events.ts';
import { findReaders, findPartners } from './queries/recipients.ts';
import { changesDomainBlocks } from '../../graph/domain-blocks/events.ts';

// A subscription event holds only ids. The rest is read when it is sent, so a slow client receives nothing that was deleted or blocked meanwhile.
// Messages come from the log. Gateways publish changes of markers and settings to each other. A lost one shows up with the next change.

/** An empty object means that anything may have changed. */
export interface MessageChange {
  readonly conversationId?: ConversationId;
  readonly messageId?: MessageId;
  readonly deletedId?: MessageId;
  readonly updatedId?: MessageId;
}

interface Ports {
  readonly database: Queryable;
  readonly transport: Transport;
  readonly space: string;
  readonly logger: Logger;
}

type Stream = LiveStream<FeedItem>;
const kind = { type: 'ConversationMarked', format: 1 };

/** The field of a `MessageChange` that names the message of each event. */
const fieldByEventType = {
  MessageSent: 'messageId',
  MessageDeleted: 'deletedId',
  MessageLiked: 'updatedId',
  MessageUnliked: 'updatedId',
} as const;
const changesMessage = (event: DomainEvent): event is Extract<DomainEvent, { type: keyof typeof fieldByEventType }> =>
  event.type in fieldByEventType;

/** One gateway's `messageChanges` subscriptions. */
export class MessageWatchers {
  readonly #ports: Ports;
  readonly #subject: string;
  readonly #subscription: Promise<Stop>;
  readonly #byViewer = new SetsByKey<UserId, Stream>();
  #position: Position | undefined;

  constructor(ports: Ports) {
    this.#ports = ports;
    this.#subject = `starling.${ports.space}.marks`;
    this.#subscription = ports.transport.subscribe(this.#subject, ({ type, format, body }) => {
      if (type !== kind.type || format !== kind.format || !isRecord(body) || !Array.isArray(body['users'])) return;
      const conversationId = parseConversationId(String(body['conversationId']));
      if (conversationId) this.#push(body['users'] as UserId[], { conversationId });
    });
    this.#subscription.catch((error: unknown) => ports.logger.warn({ err: error }, 'could not subscribe to conversation marker changes'));
  }

  /** Returns a function that unsubscribes. */
  join(viewerId: UserId, stream: Stream, position: Position): () => void {
    this.#position = position;
    this.#byViewer.add(viewerId, stream);
    stream.begin([this.#toFeedItem({})]);
    return () => this.#byViewer.remove(viewerId, stream);
  }

  /** Notifies these users' subscriptions on all gateways. */
  publishMarkerChange(conversationId: ConversationId, users: readonly UserId[]): void {
    if (users.length > 0) this.#ports.transport.publish(this.#subject, { ...kind, body: { conversationId, users } });
  }

  /** Call with events that the read model has already applied. */
  async onEvents(events: readonly FeedEvent[]): Promise<void> {
    const { database } = this.#ports;
    const written = events.flatMap(({ event }) => (changesMessage(event) ? event.messageId : []));
    const changed = events.flatMap(({ event, user }) => (changesAccount(event) ? user : []));
    const [readers, partners] = await Promise.all([findReaders(database, written), findPartners(database, changed)]);
    const stale = new Set(partners);
    for (const { event, user, position } of events) {
      this.#position = position;
      if (otherUserOf(event) !== undefined || changesDomainBlocks(event)) stale.add(user);
      if (event.type === 'UserBlocked' || event.type === 'UserUnblocked') stale.add(event.blockedId);
      if (!changesMessage(event)) continue;
      const found = readers.get(event.messageId);
      if (found === undefined) continue;
      const { conversation: conversationId, users, members } = found;
      this.#push(users, { conversationId, [fieldByEventType[event.type]]: event.messageId });
      const otherMembers = members.filter((member) => !users.includes(member));
      this.#push(otherMembers, { conversationId });
    }
    this.#push(stale, {});
  }

  async close(): Promise<void> {
    await this.#subscription.then((stop) => stop()).catch(() => undefined);
  }

  #push(users: Iterable<UserId>, change: MessageChange): void {
    for (const user of users) for (const stream of this.#byViewer.get(user)) stream.push(this.#toFeedItem(change));
  }

  #toFeedItem(messageChanges: MessageChange): FeedItem & { readonly messageChanges: MessageChange } {
    return { loaded: true, isRemoved: false, position: this.#position!, messageChanges };
  }
}
