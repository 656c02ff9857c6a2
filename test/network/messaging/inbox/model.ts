import type { DomainEvent } from '../../../../src/events/event-types.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { conversationIdOf, type ConversationId, type MessageId } from '../../../../src/network/messaging/direct-messages/events.ts';

interface Message {
  readonly id: MessageId;
  readonly place: number;
  readonly conversation: ConversationId;
  readonly sender: UserId;
  /** Empty once the message is deleted. */
  readers: readonly UserId[];
}

/** The rules of direct messages, computed from all messages on every call. */
export class InboxModel {
  /** Newest first. */
  readonly messages: Message[] = [];
  /** Statements such as `ann follows ben`. */
  readonly facts = new Set<string>();
  /** Positions, by keys such as `ann read <conversation>`. */
  readonly markers = new Map<string, number>();

  apply(user: UserId, event: DomainEvent, place: number): void {
    const { facts, markers } = this;
    const { type } = event;
    const find = (id: MessageId) => this.messages.find((message) => message.id === id)!;
    if (type === 'MessageSent') {
      const members = [user, ...event.to];
      const readers = members.filter((member) => this.isActive(member) && !this.#isBlocked(user, member));
      this.messages.unshift({ id: event.messageId, place, conversation: conversationIdOf(members), sender: user, readers });
    }
    if (type === 'MessageDeleted') find(event.messageId).readers = [];
    if (type === 'UserFollowed' && !this.#isBlocked(user, event.followeeId))
      facts.add(`${user} ${facts.has(`${event.followeeId} private`) ? 'asks' : 'follows'} ${event.followeeId}`);
    if (type === 'UserUnfollowed') this.#unfollow(user, event.followeeId);
    if (type === 'FollowerRemoved') this.#unfollow(event.followerId, user);
    if (type === 'FollowerAccepted') this.#accept(`${event.followerId} asks ${user}`);
    if (type === 'AccountLocked') facts.add(`${user} private`);
    if (type === 'AccountUnlocked' && facts.delete(`${user} private`)) this.#accept(`asks ${user}`);
    if (type === 'UserBlocked') {
      facts.add(`${user} blocks ${event.blockedId}`);
      this.#unfollow(user, event.blockedId);
      this.#unfollow(event.blockedId, user);
    }
    if (type === 'UserUnblocked') facts.delete(`${user} blocks ${event.blockedId}`);
    if (type === 'UserMuted') facts.add(`${user} mutes ${event.mutedId}`);
    if (type === 'UserUnmuted') facts.delete(`${user} mutes ${event.mutedId}`);
    if (type === 'AccountSuspended') facts.add(`${user} suspended`);
    if (type === 'AccountRestored') facts.delete(`${user} suspended`);
    if (type === 'AccountLimited') facts.add(`${user} limited`);
    if (type === 'AccountUnlimited') facts.delete(`${user} limited`);
    if (type === 'AccountDeleted') facts.add(`${user} deleted`);
    if (type === 'ConversationMuted') facts.add(`${user} mutes ${event.conversationId}`);
    if (type === 'ConversationUnmuted') facts.delete(`${user} mutes ${event.conversationId}`);
    if (type === 'ConversationArchived') markers.set(`${user} archived ${event.conversationId}`, find(event.messageId).place);
    if (type === 'ConversationUnarchived' && markers.get(`${user} archived ${event.conversationId}`) === find(event.messageId).place)
      markers.delete(`${user} archived ${event.conversationId}`);
  }

  isActive(user: UserId): boolean {
    return !this.facts.has(`${user} suspended`) && !this.facts.has(`${user} deleted`);
  }

  viewOf(user: UserId) {
    const does = (verb: string, object: string) => this.facts.has(`${user} ${verb} ${object}`);
    const marker = (name: string, id: ConversationId) => this.markers.get(`${user} ${name} ${id}`);
    const knows = (sender: UserId) => sender === user || does('follows', sender);
    const accepts = (sender: UserId) =>
      this.isActive(sender) && !does('blocks', sender) && !does('mutes', sender) && (knows(sender) || !this.facts.has(`${sender} limited`));
    const accepted = this.messages.filter(({ sender, readers }) => readers.includes(user) && accepts(sender));
    const conversations = [...new Set(accepted.map(({ conversation }) => conversation))].map((id) => {
      const messages = accepted.filter(({ conversation }) => conversation === id);
      const read = Math.max(marker('read', id) ?? 0, messages.find(({ sender }) => sender === user)?.place ?? 0);
      return {
        id,
        place: messages[0]!.place,
        acceptedSenderIds: [...new Set(messages.map(({ sender }) => sender))],
        unread: messages.filter(({ place }) => place > read).length,
        isRequest: !messages.some(({ sender }) => knows(sender)),
        muted: does('mutes', id) || does('mutes in row', id),
      };
    });
    const listed = conversations.filter(({ id, place, muted }) => {
      const archived = marker('archived', id) ?? marker('archived in row', id);
      return archived === undefined || (place > archived && !muted);
    });
    const requests = listed.filter(({ isRequest }) => isRequest);
    const notifying = new Set(conversations.filter(({ isRequest, muted }) => !isRequest && !muted).map(({ id }) => id));
    return {
      conversations: listed.filter(({ isRequest }) => !isRequest),
      requests: requests.filter((each) => each === requests.find((other) => other.acceptedSenderIds[0] === each.acceptedSenderIds[0])),
      accepted,
      notifying: accepted.filter(({ sender, conversation }) => sender !== user && notifying.has(conversation)),
    };
  }

  #isBlocked(one: UserId, other: UserId): boolean {
    return this.facts.has(`${one} blocks ${other}`) || this.facts.has(`${other} blocks ${one}`);
  }

  #unfollow(follower: UserId, followee: UserId): void {
    for (const verb of ['follows', 'asks']) this.facts.delete(`${follower} ${verb} ${followee}`);
  }

  #accept(ending: string): void {
    for (const fact of this.facts) if (fact.endsWith(ending) && this.facts.delete(fact)) this.facts.add(fact.replace('asks', 'follows'));
  }
}
