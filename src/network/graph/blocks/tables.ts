import { readModelTable } from '../../model/declarations/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';

export const blocks = readModelTable({
  name: 'blocks',
  columns: {
    blocker: 'uuid not null',
    blocked: 'uuid not null',
    place: 'bigint not null',
  },
  key: ['blocker', 'blocked'],
  indexes: { blocks_by_place: '(blocker, place)', blocks_of: '(blocked)' },
  addedBy: {
    UserBlocked: ({ blockedId }, { user }) => ({ blocker: user, blocked: blockedId }),
  },
  unless: wasDeleted('new.blocked'),
  removedBy: {
    UserUnblocked: ({ blockedId }, { user }) => ({ blocker: user, blocked: blockedId }),
  },
  onAccountDeletion: 'in-batches',
});

export const mutes = readModelTable({
  name: 'mutes',
  columns: {
    muter: 'uuid not null',
    muted: 'uuid not null',
    place: 'bigint not null',
  },
  key: ['muter', 'muted'],
  indexes: { mutes_by_place: '(muter, place)' },
  addedBy: {
    UserMuted: ({ mutedId }, { user }) => ({ muter: user, muted: mutedId }),
  },
  unless: wasDeleted('new.muted'),
  removedBy: {
    UserUnmuted: ({ mutedId }, { user }) => ({ muter: user, muted: mutedId }),
  },
  onAccountDeletion: 'in-batches',
});

/** The expiry times of temporary mutes. */
export const muteEnds = readModelTable({
  name: 'mute_ends',
  columns: {
    muter: 'uuid not null',
    muted: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    until: 'bigint not null',
  },
  key: ['muter', 'muted'],
  indexes: { mute_ends_by_time: '(until)' },
  addedBy: { MuteTimed: ({ mutedId, until }, { user }) => ({ muter: user, muted: mutedId, until }) },
  unless: wasDeleted('new.muted'),
  removedBy: {
    UserMuted: ({ mutedId }, { user }) => ({ muter: user, muted: mutedId }),
    UserUnmuted: ({ mutedId }, { user }) => ({ muter: user, muted: mutedId }),
  },
  onAccountDeletion: 'in-batches',
});
