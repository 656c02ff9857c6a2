import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/live-schema.ts';

/**
 * SQL of a boolean over a row of `starling.sessions`: has the log ended it? That holds whatever else happened to the table: a process may have died
 * before it ended the sessions, and a restore brings old ones back.
 */
export const isRevoked = `(${isInactive('sessions.user_id')} or exists (
  select from ${live}.users where users.id = sessions.user_id and sessions.place < users.sessions_from
    and translate(encode(sessions.token_hash, 'base64'), '+/=', '-_') is distinct from users.kept_session))`;
