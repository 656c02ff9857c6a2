import type { ComponentChildren } from 'preact';
import { headlineOf } from '../../../../src/i18n/moderation.ts';
import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Time } from '../../../ui/time.tsx';
import { Excerpt } from '../../components/formatted-text.tsx';
import { UserHandle } from '../../components/user-handle.tsx';
import { postPath } from '../../model/posts.ts';
import { RemovalActions } from '../removals/actions.tsx';
import { RemovalReason, RemovedContent } from '../removals/card.tsx';
import type { LogEntry } from './operations.generated.ts';
import { InvitedMembers } from '../../identity/registration/invited-members.tsx';

export const headlines = {
  POST_REMOVED: 'removals.done',
  POST_RESTORED: 'removals.restored',
  POST_PINNED: 'channelLog.pinned',
  POST_UNPINNED: 'channelLog.unpinned',
  THREAD_LOCKED: 'moderationLog.threadLocked',
  THREAD_UNLOCKED: 'moderationLog.threadUnlocked',
  MEMBER_INVITED: 'channelLog.invited',
  INVITATION_WITHDRAWN: 'moderationLog.invitationRevoked',
  MEMBER_ADMITTED: 'channelLog.admitted',
  REQUEST_DECLINED: 'channelLog.declined',
  MEMBER_REMOVED: 'channelLog.memberRemoved',
  MEMBER_BANNED: 'channelLog.banned',
  MEMBER_UNBANNED: 'channelLog.unbanned',
  MEMBER_PROMOTED: 'channelCases.managerAppointed',
  MANAGER_DEMOTED: 'channelLog.demoted',
  OWNER_CHANGED: 'channelLog.newOwner',
  LINK_CREATED: 'channelLog.linkCreated',
  LINK_REVOKED: 'channelLog.linkRevoked',
  NAME_CHANGED: 'channelLog.name',
  DESCRIPTION_CHANGED: 'channelLog.description',
  PICTURE_CHANGED: 'channelLog.image',
  ACCESS_CHANGED: 'channelLog.access',
  POSTING_CHANGED: 'channelLog.posting',
  NOTIFY_DEFAULT_CHANGED: 'channelLog.notifyDefault',
  CHANNEL_MODERATED: 'moderation.title',
  ACTIONS_REVERTED: 'channelLog.reverted',
} as const;

const unnamedActors = { MANAGER: 'channelLog.byInactive', SERVER: 'channelLog.bySite', STAFF: 'channelLog.byStaff' } as const;

export function LogRow({ entry, children }: { readonly entry: LogEntry; readonly children: ComponentChildren }) {
  const { action, measures, createdAt, authority, actor, user, post, isReverted, linkUsedBy } = entry;
  const removed = action === 'POST_REMOVED' && entry.removedPost;
  return (
    <article class="removal">
      <header>
        <div>
          <p>
            <b>{measures.length > 0 ? headlineOf({ kind: 'DECISION', channel: { measures } }, t) : t(headlines[action])}</b>
            {user && !removed && (
              <>
                {' '}
                · <UserHandle handle={user.handle} />
              </>
            )}
          </p>
          <p class="removal-note">
            {actor ? rich('common.by', { name: <UserHandle handle={actor.handle} /> }) : t(unnamedActors[authority])}
            {isReverted && (
              <>
                {' '}
                · <b>{t('channelLog.undone')}</b>
              </>
            )}
          </p>
        </div>
        <Time at={createdAt} />
      </header>
      {linkUsedBy.length > 0 && <InvitedMembers handles={linkUsedBy} linksToCases={false} />}
      {removed && <RemovalReason reason={removed.reason} />}
      {post && (
        <a class="channel-excerpt" href={siteUrl(postPath(post))}>
          <Excerpt text={post.contentWarning || post.text || t('moderation.viewPost')} />
        </a>
      )}
      {post && action === 'POST_REMOVED' && !isReverted && <p class="removal-note">{t('removals.restored')}</p>}
      {removed && <RemovedContent post={removed} />}
      {removed && <RemovalActions removal={removed} />}
      {children}
    </article>
  );
}
