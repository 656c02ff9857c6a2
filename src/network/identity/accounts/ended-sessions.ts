import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';

const sessionId = `translate(encode(sessions.token_hash, 'base64'), '+/=', '-_')`;

/**
 * SQL condition on a `starling.sessions` row: an event has revoked the session. Deleting rows is not enough, because a process may crash
 * before it deletes them, and a restore brings old ones back.
 */
export const isRevoked = `(${isInactive('sessions.user_id')} or exists (
  select from ${live}.users where users.id = sessions.user_id and sessions.place < users.sessions_from
    and ${sessionId} is distinct from users.kept_session) or exists (
  select from ${live}.ended_sessions ended where ended.user_id = sessions.user_id and ended.session_id = ${sessionId}))`;
