import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Time } from '../../../ui/time.tsx';
import { UserHandle } from '../../components/user-handle.tsx';
import { isViewer } from '../../model/viewer.ts';
import { ChannelLabel } from '../channels/label.tsx';
import { outcomeOf, RemovalActions } from './actions.tsx';
import { CollapsedMedia } from './collapsed-media.tsx';
import type { RemovedPost } from './operations.generated.ts';

const headlines = { MANAGER: 'removals.byManager', SERVER: 'removals.bySite', STAFF: 'removals.byStaff' } as const;

/** A removed post, as its author and those who may restore it see it. */
export function RemovedPostCard({ post, onChange }: { readonly post: RemovedPost; readonly onChange?: () => void }) {
  const { author, channel, removedBy, removedAt, reason } = post;
  return (
    <article class="removal">
      <header>
        <b>{t(headlines[removedBy])}</b>
        <Time at={removedAt} />
      </header>
      {channel && <ChannelLabel channel={channel} isPrivate={channel.access !== 'OPEN'} />}
      <RemovalReason reason={reason} />
      {removedBy === 'STAFF' && author && isViewer(author.handle) && <a href={siteUrl('/standing')}>{t('channelCases.seeDecision')}</a>}
      <RemovedContent post={post} />
      <RemovalActions removal={post} onChange={onChange} />
    </article>
  );
}

export function RemovalReason({ reason }: { readonly reason: string | null }) {
  return reason ? <p>{rich('removals.reason', { reason: <bdi>{reason}</bdi> })}</p> : null;
}

/** The text is not linked and the media are collapsed, because either may be harmful. */
export function RemovedContent({ post }: { readonly post: RemovedPost }) {
  const { author, createdAt, contentWarning, text, pollOptions, media, attachments, isEarlierVersion } = post;
  if (outcomeOf(post) === 'deleted') return null;
  const lines = [contentWarning, text, ...pollOptions.map((option) => `○ ${option}`)].filter(Boolean);
  return (
    <blockquote>
      <p class="removal-note">
        {author && (
          <>
            <UserHandle handle={author.handle} /> ·{' '}
          </>
        )}
        <Time at={createdAt} />
      </p>
      <p dir="auto">{lines.join('\n')}</p>
      <CollapsedMedia media={media} />
      {media.length < attachments && <p class="removal-note">{t('moderation.imageCount', { count: attachments })}</p>}
      {isEarlierVersion && <p class="removal-note">{t('removals.earlierVersion')}</p>}
    </blockquote>
  );
}
