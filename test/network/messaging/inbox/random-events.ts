import type { DomainEvent } from '../../../../src/events/event-types.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import type { MessageId } from '../../../../src/network/messaging/direct-messages/events.ts';
import type { Choices } from '../../../integration/redaction/choices.ts';
import type { InboxModel } from './model.ts';

/** An event that the user's actor could record next, if the chosen kind has one. */
export function randomEvent(model: InboxModel, user: UserId, others: readonly UserId[], choices: Choices): DomainEvent | undefined {
  const { pick, oneIn, below, id } = choices;
  const has = (fact: string) => model.facts.has(`${user} ${fact}`);
  if (has('deleted')) return undefined;
  if (has('suspended')) return oneIn(2) ? { type: 'AccountRestored' } : undefined;
  const other = pick(others)!;
  // Undoing is preferred, so that most messages stay visible.
  const [blocked, muted] = ['blocks', 'mutes'].map((verb) => others.find((each) => has(`${verb} ${each}`)));
  const asking = others.find((each) => model.facts.has(`${each} asks ${user}`));
  const own = pick(model.messages.filter(({ sender, readers }) => sender === user && readers.length > 0).slice(0, 4));
  const received = pick(model.messages.filter(({ readers }) => readers.includes(user)).slice(0, 8));
  const conversationId = received?.conversation;
  const silenced = model.messages.find(({ conversation }) => has(`mutes ${conversation}`))?.conversation;
  const archived = model.messages.find(({ conversation, place }) => model.markers.get(`${user} archived ${conversation}`) === place);
  const to = [...new Set([other, ...Array.from({ length: below(3) }, () => pick(others)!)])];
  const weighted: [number, DomainEvent | undefined][] = [
    [8, { type: 'MessageSent', messageId: id() as MessageId, to, text: 'hello' }],
    [3, own && { type: 'MessageDeleted', messageId: own.id }],
    [5, { type: has(`follows ${other}`) || has(`asks ${other}`) ? 'UserUnfollowed' : 'UserFollowed', followeeId: other }],
    [1, { type: 'FollowerRemoved', followerId: other }],
    [2, asking && { type: 'FollowerAccepted', followerId: asking }],
    [2, { type: has('private') ? 'AccountUnlocked' : 'AccountLocked' }],
    [2, { type: blocked ? 'UserUnblocked' : 'UserBlocked', blockedId: blocked ?? other }],
    [2, { type: muted ? 'UserUnmuted' : 'UserMuted', mutedId: muted ?? other }],
    [1, { type: 'AccountSuspended' }],
    has('limited') ? [5, { type: 'AccountUnlimited' }] : [1, { type: 'AccountLimited' }],
    [1, conversationId && { type: 'ConversationMuted', conversationId }],
    [1, silenced && { type: 'ConversationUnmuted', conversationId: silenced }],
    [1, conversationId && { type: 'ConversationArchived', conversationId, messageId: received.id }],
    [1, archived && { type: 'ConversationUnarchived', conversationId: archived.conversation, messageId: archived.id }],
  ];
  return pick(weighted.flatMap(([weight, event]) => Array.from({ length: weight }, () => event)));
}
