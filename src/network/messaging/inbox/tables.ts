import type { UserId } from '../../../events/ids.ts';
import type { ByEvent, EventContext } from '../../../projections/tables/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import type { ConversationId } from '../direct-messages/events.ts';

/**
 * The state of each conversation for each member, as far as the log determines it. `refresh.ts` writes the rows. Only accepted messages
 * count (see `direct-messages/queries/rules.ts`), so the positions are null if there are none.
 */
export const inbox = readModelTable({
  name: 'inbox',
  columns: {
    user_id: 'uuid not null',
    id: 'uuid not null',
    // The latest and the earliest message. `place` is 0 instead of null, because removing a row compares it.
    place: 'bigint not null',
    first_place: 'bigint',
    // The same for the messages that notify the member.
    last_notifying: 'bigint',
    first_notifying: 'bigint',
    // The member's own latest message, and the last archived message.
    own: 'bigint',
    archived: 'bigint',
    // Most recent first.
    accepted_senders: 'uuid[] not null',
    muted: 'boolean not null',
    is_request: 'boolean not null',
    is_listed: 'boolean not null',
    // The latest sender, if this is a listed request.
    requester: 'uuid',
    // The latest event that may have made the conversation unread. Null if it cannot count as unread, whatever its read marker is.
    changed: 'bigint',
  },
  key: ['user_id', 'id'],
  // Each index has its own predicate, so that outdated statistics cannot make one list scan the index of another.
  indexes: {
    inbox_listed: '(user_id, is_request, place) where is_listed',
    inbox_archived: '(user_id, place) where not is_listed and archived is not null',
    inbox_by_requester: '(user_id, requester, place) where requester is not null',
    inbox_accepted: '(user_id, place, first_place) where first_place is not null',
    inbox_notifying: '(user_id, last_notifying, first_notifying) where first_notifying is not null',
    inbox_changed: '(user_id, is_request, changed, id) where changed is not null',
  },
  addedBy: {},
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** The subject of every change to a user's blocked domains. */
export const domainsSubject = '00000000-0000-0000-0000-000000000001' as UserId;

/** `subject` is another user, a conversation, `domainsSubject`, or the user's own id for a change of the whole account. */
export type Change = { readonly user_id: UserId; readonly subject: UserId | ConversationId };

const change = (user: UserId, subject: Change['subject']): Change[] => [{ user_id: user, subject }];
const ofAccount = (_: unknown, { user }: EventContext) => change(user, user);
const ofConversation = (event: { readonly conversationId: ConversationId }, { user }: EventContext) => change(user, event.conversationId);
/** A block also ends the other user's follow. */
const ofBlock = ({ blockedId }: { readonly blockedId: UserId }, { user }: EventContext) => [
  ...change(user, blockedId),
  ...change(blockedId, user),
];

export const relationChanges: ByEvent<Change[]> = {
  UserUnfollowed: ({ followeeId }, { user }) => change(user, followeeId),
  FollowerAccepted: ({ followerId }, { user }) => change(followerId, user),
  FollowerRemoved: ({ followerId }, { user }) => change(followerId, user),
  UserBlocked: ofBlock,
  UserUnblocked: ofBlock,
  UserMuted: ({ mutedId }, { user }) => change(user, mutedId),
  UserUnmuted: ({ mutedId }, { user }) => change(user, mutedId),
};

export const accountChanges: ByEvent<Change[]> = {
  AccountSuspended: ofAccount,
  AccountRestored: ofAccount,
  AccountLimited: ofAccount,
  AccountUnlimited: ofAccount,
  // This accepts all follow requests.
  AccountUnlocked: ofAccount,
};

export const settingChanges: ByEvent<Change[]> = {
  ConversationAccepted: ofConversation,
  ConversationMuted: ofConversation,
  ConversationUnmuted: ofConversation,
  ConversationArchived: ofConversation,
  ConversationUnarchived: ofConversation,
};

const ofDomains = (_: unknown, { user }: EventContext) => change(user, domainsSubject);
export const domainChanges: ByEvent<Change[]> = { DomainBlocked: ofDomains, DomainUnblocked: ofDomains };

const changes = { ...domainChanges, ...relationChanges, ...accountChanges, ...settingChanges };

/**
 * The position of each subject's latest change, so that a replay computes the same `inbox.changed`. New follows and sent or deleted
 * messages need no row, because their own tables have their positions.
 */
export const inboxChanges = readModelTable({
  name: 'inbox_changes',
  columns: { user_id: 'uuid not null', subject: 'uuid not null', place: 'bigint not null' },
  key: ['user_id', 'subject'],
  // With both columns, replacing a row is one lookup in whichever index the planner picks.
  indexes: { inbox_changes_by_subject: '(subject, user_id)' },
  addedBy: changes,
  unless: [wasDeleted('new.user_id'), wasDeleted('new.subject')],
  removedBy: changes,
  onAccountDeletion: { deleteBy: ['user_id', 'subject'] },
});
