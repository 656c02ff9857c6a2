import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { EntryKind } from './tables.ts';

/** A row of `channel_log`. */
export interface LogEntry {
  readonly place: string;
  readonly channelId: UserId;
  readonly createdAt: number;
  readonly kind: EntryKind;
  readonly targetId: string;
  readonly userId: UserId | null;
  readonly authority: 'MANAGER' | 'SERVER' | 'STAFF';
  readonly actorId: UserId | null;
  readonly before: string | null;
  readonly after: string | null;
  readonly isReverted: boolean;
}

export function actionOf({ kind, before, after }: Pick<LogEntry, 'kind' | 'before' | 'after'>) {
  switch (kind) {
    case 'ROLE':
      return roleActionOf(before, after);
    case 'POST':
      return after === 'ON' ? 'POST_REMOVED' : 'POST_RESTORED';
    case 'PIN':
      return after === 'ON' ? 'POST_PINNED' : 'POST_UNPINNED';
    case 'LOCK':
      return after === 'ON' ? 'THREAD_LOCKED' : 'THREAD_UNLOCKED';
    case 'LINK':
      return after ? 'LINK_CREATED' : 'LINK_REVOKED';
    case 'REVERT':
      return 'ACTIONS_REVERTED';
    case 'DECISION':
      return 'CHANNEL_MODERATED';
    default:
      return `${kind}_CHANGED` as const;
  }
}

function roleActionOf(before: string | null, after: string | null) {
  if (after === 'BANNED') return 'MEMBER_BANNED';
  if (after === 'INVITED') return 'MEMBER_INVITED';
  if (after === 'MANAGER') return 'MEMBER_PROMOTED';
  if (after === 'MEMBER') return before === 'MANAGER' ? 'MANAGER_DEMOTED' : 'MEMBER_ADMITTED';
  if (before === 'BANNED') return 'MEMBER_UNBANNED';
  if (before === 'INVITED') return 'INVITATION_WITHDRAWN';
  return before === 'REQUESTED' ? 'REQUEST_DECLINED' : 'MEMBER_REMOVED';
}

export const postIdOf = ({ kind, targetId }: LogEntry): PostId | null =>
  kind === 'POST' || kind === 'PIN' || kind === 'LOCK' ? (targetId as PostId) : null;

export const userIdOf = ({ kind, targetId, userId }: LogEntry): UserId | null => (kind === 'REVERT' ? (targetId as UserId) : userId);
