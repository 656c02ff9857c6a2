import type { UserId } from '../../../events/ids.ts';

/**
 * Takes the place of the moderator's id when a server key moderates without a user. It belongs to no account, so the key has the rank of a
 * moderator and is never the subject of a case. It is stored in events, and must not change.
 */
export const serverKeyModerator = '00000000-0000-4000-8000-000000000001' as UserId;
