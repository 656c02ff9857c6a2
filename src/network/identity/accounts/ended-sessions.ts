import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';

/**
 * SQL condition on a `starling.sessions` row: an event has revoked the session. Deleting rows is not enough, because a process may crash
 * before it deletes them, and a restore brings old ones back.
 */
export const isRevoked = `(${isInactive('sessions.user_id')} or exists (
  select from ${live}.users where users.id = sessions.user_id and sessions.place < users.sessions_from
    and translate(encode(sessions.token_hash, 'base64'), '+/=', '-_') is distinct from users.kept_session))`;
