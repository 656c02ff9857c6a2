import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import type { EventContext } from '../../../projections/tables/table.ts';
import { hostOfHandle } from '../../../text/addresses.ts';

/** All registered users, including suspended and deleted ones. */
export const users = readModelTable({
  name: 'users',
  columns: {
    id: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    created_at: 'bigint not null',
    post_count: 'count',
    follower_count: 'count',
    following_count: 'count',
    user_key: 'text collate "C" not null',
    handle: 'text collate "C" not null',
    // Other servers know the account by an earlier handle.
    keeps_address: 'boolean not null',
    name: 'text not null',
    bio: 'text not null',
    // `avatar`, `header` and `profile_fields` contain JSON.
    avatar: 'text',
    header: 'text',
    profile_fields: 'text',
    bot: 'boolean not null',
    // The domain in a remote user's handle, and their `RemoteProfile` as JSON. Both are null for a local user.
    host: 'text collate "C"',
    remote_profile: 'text',
    moved_to: 'uuid',
    password_hash: 'text not null',
    // Sessions created before this log position are revoked, except `kept_session` (a token hash).
    sessions_from: 'bigint not null',
    kept_session: 'text collate "C"',
    // The product's JSON.
    user_data: 'text',
  },
  key: ['id'],
  uniqueIndexes: { users_by_key: '(user_key)', users_by_place: '(place)' },
  indexes: {
    // A deleted account keeps its handle when that is given to another, and one batch can swap two handles.
    users_by_handle: '(handle)',
    local_users_by_place: '(place) where host is null',
    users_by_host: '(host) where host is not null',
    users_by_move: '(moved_to) where moved_to is not null',
  },
  // Counts change with every post and follow. Free space in each page allows HOT updates, which skip the indexes.
  fillfactor: 80,
  addedBy: {
    UserRegistered: ({ handle, name, passwordHash }, { user, time, place }) => ({
      id: user,
      created_at: time,
      user_key: handle,
      handle,
      keeps_address: false,
      name,
      bio: '',
      avatar: null,
      header: null,
      profile_fields: null,
      bot: false,
      host: hostOfHandle(handle) ?? null,
      remote_profile: null,
      moved_to: null,
      password_hash: passwordHash,
      sessions_from: place,
      kept_session: null,
      user_data: null,
    }),
  },
  changedBy: {
    PasswordChanged: ({ passwordHash, keptSession = null }, { user, place }) => ({
      id: user,
      password_hash: passwordHash,
      sessions_from: place,
      kept_session: keptSession,
    }),
    SessionsEnded: (_, eventContext) => withSessionsRevoked(eventContext),
    AccountSuspended: (_, eventContext) => withSessionsRevoked(eventContext),
    // The row remains, because keys are never reused.
    AccountDeleted: (_, eventContext) => ({
      ...withSessionsRevoked(eventContext),
      name: '',
      bio: '',
      avatar: null,
      header: null,
      profile_fields: null,
      bot: false,
      remote_profile: null,
      moved_to: null,
      password_hash: '',
      user_data: null,
    }),
    RemoteActorChanged: ({ actor }, { user }) => ({ id: user, remote_profile: actor ? JSON.stringify(actor.shown) : null }),
    HandleChanged: ({ handle, keepsAddress = false }, { user }) => (handle ? { id: user, handle, keeps_address: keepsAddress } : []),
    JoinDateSet: ({ joinedAt }, { user }) => ({ id: user, created_at: joinedAt }),
    AccountMoved: ({ targetId }, { user }) => ({ id: user, moved_to: targetId }),
    AccountMoveCanceled: (_, { user }) => ({ id: user, moved_to: null }),
    ProfileChanged: ({ name, bio, avatar, header, fields, bot, data }, { user }) => ({
      id: user,
      ...(name !== undefined && { name }),
      ...(bio !== undefined && { bio }),
      ...(avatar !== undefined && { avatar: avatar && JSON.stringify(avatar) }),
      ...(header !== undefined && { header: header && JSON.stringify(header) }),
      ...(fields !== undefined && { profile_fields: fields.length > 0 ? JSON.stringify(fields) : null }),
      ...(bot !== undefined && { bot }),
      ...(data !== undefined && { user_data: data }),
    }),
  },
  onAccountDeletion: 'by-feature',
});

function withSessionsRevoked({ user, place }: EventContext) {
  return { id: user, sessions_from: place, kept_session: null };
}

/** Selects the rows of the event's user, in tables keyed by `user_id`. */
export const matchEventUser = (_: unknown, { user }: EventContext) => ({ user_id: user });

export const recoveryCodes = readModelTable({
  name: 'recovery_codes',
  columns: { user_id: 'uuid not null', place: 'bigint not null', made_at: 'bigint not null', code_hash: 'text not null' },
  key: ['user_id'],
  addedBy: { RecoveryCodeMade: ({ codeHash }, { user, time }) => ({ user_id: user, made_at: time, code_hash: codeHash }) },
  removedBy: { RecoveryCodeMade: matchEventUser, RecoveryCodeUsed: matchEventUser },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** The sessions that were ended one by one. Their rows in `starling.sessions` are gone, unless a restore has brought them back. */
export const endedSessions = readModelTable({
  name: 'ended_sessions',
  columns: { user_id: 'uuid not null', session_id: 'text collate "C" not null', place: 'bigint not null' },
  key: ['user_id', 'session_id'],
  addedBy: { SessionEnded: ({ sessionId }, { user }) => ({ user_id: user, session_id: sessionId }) },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

export const reauthenticationColumn: StateTableSql = {
  name: 'proofs of sessions',
  schema: 'starling',
  // The time of the last reauthentication in epoch milliseconds, or null if there has been none since login.
  sql: 'alter table starling.sessions add column if not exists proved_at bigint',
};
