import { readModelTable } from '../../model/declarations/table.ts';

const keptAfterDeletion = { keepBecause: 'the handles of a deleted account stay reserved' };

/**
 * Every handle that a renamed account has or had. A name leads to the account in its newest row. Without a row, it leads to the account whose
 * id it is.
 */
export const handles = readModelTable({
  name: 'handles',
  columns: {
    name_id: 'uuid not null',
    user_id: 'uuid not null',
    place: 'bigint not null',
    // Null once it is forgotten.
    handle: 'text collate "C"',
    // Whether other servers may know the account by this name.
    is_address: 'boolean not null',
  },
  key: ['name_id', 'user_id'],
  indexes: { handles_by_user: '(user_id, place)' },
  removedBy: { HandleChanged: ({ nameId }, { user }) => ({ name_id: nameId, user_id: user }) },
  addedBy: {
    HandleChanged: ({ handle, nameId, former, formerId, keepsAddress }, { user }) => [
      // Any other former handle has a row already.
      ...(formerId === user ? [{ name_id: formerId, user_id: user, handle: former || null, is_address: true }] : []),
      { name_id: nameId, user_id: user, handle: handle || null, is_address: !keepsAddress },
    ],
  },
  changedBy: { HandleForgotten: ({ nameId }, { user }) => ({ name_id: nameId, user_id: user, handle: null }) },
  onAccountDeletion: keptAfterDeletion,
});

/** The latest claim to each name. */
export const handleClaims = readModelTable({
  name: 'handle_claims',
  columns: {
    name_id: 'uuid not null',
    place: 'bigint not null',
    user_id: 'uuid not null',
    version: 'int not null',
    number: 'int not null',
  },
  key: ['name_id'],
  removedBy: { HandleClaimed: (_, { user }) => ({ name_id: user }) },
  addedBy: { HandleClaimed: ({ userId, version, number }, { user }) => ({ name_id: user, user_id: userId, version, number }) },
  onAccountDeletion: keptAfterDeletion,
});

/** Each step of an account's `handleVersion`. Only the log has the names, so that an erasure changes no row. */
export const handleChanges = readModelTable({
  name: 'handle_changes',
  columns: {
    user_id: 'uuid not null',
    place: 'bigint not null',
    version: 'int not null',
    // Milliseconds since the epoch.
    at: 'bigint not null',
    is_rename: 'boolean not null',
    by_member: 'boolean not null',
  },
  key: ['user_id', 'place'],
  addedBy: {
    HandleChanged: ({ version, formerId, by }, { user, time }) => ({
      user_id: user,
      version,
      at: time,
      is_rename: formerId !== undefined,
      by_member: by === undefined,
    }),
    HandleClaimsVoided: ({ version }, { user, time }) => ({ user_id: user, version, at: time, is_rename: false, by_member: false }),
  },
  onAccountDeletion: keptAfterDeletion,
});
