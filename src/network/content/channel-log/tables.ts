import type { UserId } from '../../../events/ids.ts';
import type { EventContext, Row } from '../../../projections/tables/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { isChannelId } from '../../model/values/channel.ts';
import type { Subject, SubjectKind } from './events.ts';
import { changeTypes, subjectsOf, switched, type Change } from './subjects.ts';
import { membershipTables } from './revert/memberships.ts';

export type EntryKind = SubjectKind | 'OWNER' | 'REVERT' | 'DECISION' | 'LINK';

function toEntry(kind: EntryKind, by: UserId | undefined, { user, time }: EventContext, fields: Row) {
  const defaults = { channel_id: user, target_id: user, user_id: null, before: null, after: null, undoes: null };
  return { ...defaults, kind, at: time, authority: by ? 'MANAGER' : 'SERVER', actor_id: by ?? null, ...fields };
}

const targetOf = ({ kind, targetId }: Subject) => ({ target_id: targetId, user_id: kind === 'ROLE' ? targetId : null });

interface PostAction {
  readonly channelId?: UserId;
  readonly authority?: string;
  readonly by?: UserId;
}

/** Only a revert acts with a manager's authority and without a manager. */
const isRevertStep = ({ authority, by }: PostAction): boolean => authority === 'MANAGER' && by === undefined;

function toPostEntry(kind: 'POST' | 'LOCK', { channelId, authority = 'MANAGER', by }: PostAction, context: EventContext, fields: Row) {
  const unnamed = authority !== 'MANAGER' && { authority, actor_id: null };
  return channelId ? toEntry(kind, by, context, { channel_id: channelId, ...unnamed, ...fields }) : [];
}

/** These events are in the author's stream, where no `ChannelActionReverted` accompanies them. */
const toRemovalEntry = (isOn: boolean) => (event: PostAction & { readonly postId: string }, context: EventContext) =>
  toPostEntry('POST', event, context, {
    target_id: event.postId,
    user_id: context.user,
    ...switched(isOn),
    undoes: isRevertStep(event) ? 1 : null,
  });

const toLockEntry = (isOn: boolean) => (event: PostAction & { readonly threadId: string }, context: EventContext) =>
  isRevertStep(event) ? [] : toPostEntry('LOCK', event, context, { target_id: event.threadId, ...switched(isOn) });

/** It has no text, so an erasure leaves it unchanged. An entry outlives its actor's account, so that it can still be taken back. */
const entries = readModelTable({
  name: 'channel_log',
  columns: {
    place: 'bigint not null',
    channel_id: 'uuid not null',
    // Milliseconds since the epoch.
    at: 'bigint not null',
    kind: 'text collate "C" not null',
    target_id: 'uuid not null',
    // The member, or the post's author.
    user_id: 'uuid',
    authority: 'text not null',
    // Null for a server key and for staff.
    actor_id: 'uuid',
    before: 'text',
    // For a decision, its measures, separated by spaces. A link's code is in `after` when it is created, and in `before` when it is revoked.
    after: 'text',
    // Set for a step of a revert, which is not listed: the number of the subject's actions that it takes back.
    undoes: 'int',
  },
  key: ['place'],
  indexes: {
    channel_log_listed: '(channel_id, place) where undoes is null',
    channel_log_by_actor: '(actor_id, channel_id, place) where actor_id is not null',
    channel_log_by_subject: '(channel_id, kind, target_id)',
    channel_log_by_user: '(user_id) where user_id is not null',
  },
  addedBy: {
    ChannelActionLogged: (event, context) =>
      toEntry(event.kind, event.by, context, { ...targetOf(event), before: event.before ?? null, after: event.after ?? null }),
    ChannelActionReverted: (event, context) => toEntry(event.kind, undefined, context, { ...targetOf(event), undoes: event.undoes }),
    ChannelRevertRequested: ({ managerId, by }, context) => toEntry('REVERT', by, context, { target_id: managerId }),
    ChannelOwnerChanged: ({ userId, by, byStaff }, context) =>
      toEntry('OWNER', by, context, { user_id: userId, ...(byStaff && { authority: 'STAFF' }) }),
    ModerationDecided: ({ channel, measures }, context) =>
      channel && measures.some((measure) => measure !== 'TRANSFER_OWNERSHIP')
        ? toEntry('DECISION', undefined, context, { authority: 'STAFF', after: measures.join(' '), user_id: channel.managerId ?? null })
        : [],
    ChannelLinkCreated: ({ code, by }, context) => toEntry('LINK', by, context, { after: code }),
    ChannelLinkEnded: ({ code, revokedBy }, context) =>
      revokedBy ? toEntry('LINK', revokedBy === context.user ? undefined : revokedBy, context, { before: code }) : [],
    ChannelPostRemoved: toRemovalEntry(true),
    PostRemoved: toRemovalEntry(true),
    PostRestored: toRemovalEntry(false),
    ThreadLocked: toLockEntry(true),
    ThreadUnlocked: toLockEntry(false),
  },
  unless: [wasDeleted('new.channel_id'), wasDeleted('new.user_id')],
  onAccountDeletion: { deleteBy: ['channel_id', 'user_id'] },
});

const toChanges = (event: Change, { user }: EventContext) =>
  isChannelId(user) ? subjectsOf(event, user).map(({ kind, targetId }) => ({ channel_id: user, kind, target_id: targetId })) : [];

/** When each subject changed, with or without an entry in the log. A revert never goes back beyond a change that has none. */
const changes = readModelTable({
  name: 'channel_changes',
  columns: { channel_id: 'uuid not null', kind: 'text collate "C" not null', target_id: 'uuid not null', place: 'bigint not null' },
  key: ['channel_id', 'kind', 'target_id', 'place'],
  indexes: { channel_changes_by_target: '(target_id)' },
  addedBy: Object.fromEntries(changeTypes.map((type) => [type, toChanges])),
  unless: wasDeleted('new.target_id'),
  onAccountDeletion: { deleteBy: ['channel_id', 'target_id'] },
});

const reverts = readModelTable({
  name: 'channel_reverts',
  columns: {
    id: 'text collate "C" not null',
    place: 'bigint not null',
    channel_id: 'uuid not null',
    manager_id: 'uuid not null',
    // Milliseconds since the epoch.
    since: 'bigint not null',
    keeps_admissions: 'boolean not null',
    batches: 'int not null',
    // JSON, as is `results`.
    cursor: 'text',
    results: 'text not null',
    finished: 'boolean not null',
  },
  key: ['id'],
  indexes: { channel_reverts_by_channel: '(channel_id, place)', channel_reverts_unfinished: '(place) where not finished' },
  addedBy: {
    ChannelRevertRequested: ({ revertId, managerId, since, keepsAdmissions }, { user }) => ({
      id: revertId,
      channel_id: user,
      manager_id: managerId,
      since,
      keeps_admissions: keepsAdmissions ?? false,
      batches: 0,
      cursor: null,
      results: '[]',
      finished: false,
    }),
  },
  changedBy: {
    ChannelRevertAdvanced: ({ revertId, batches, cursor, results }) => ({
      id: revertId,
      batches,
      cursor: cursor ? JSON.stringify(cursor) : null,
      results: JSON.stringify(results),
      finished: cursor === undefined,
    }),
  },
  onAccountDeletion: { deleteBy: ['channel_id'] },
});

export const channelLogTables = [entries, changes, reverts, ...membershipTables];
