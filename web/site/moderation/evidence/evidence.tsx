import { siteUrl } from '../../../base/urls.ts';
import { rich, t } from '../../../base/texts.ts';
import { Avatar } from '../../../ui/avatar.tsx';
import { fullTime, Time } from '../../../ui/time.tsx';
import { ChannelLabel } from '../../content/channels/label.tsx';
import { Handle, PlainText } from './text.tsx';
import type { ModeratedUser, Evidence } from './fragments.generated.ts';
import { outcomeOf } from '../../content/removals/actions.tsx';
import { CollapsedMedia } from '../../content/removals/collapsed-media.tsx';

export function UserSummary({ person }: { readonly person: ModeratedUser }) {
  const { handle, name, role, limited, suspended, deleted } = person;
  return (
    <div class="mod-user">
      {person.avatar ? <img class="avatar m" src={person.avatar.url} alt="" loading="lazy" /> : <Avatar handle={handle} />}
      <p>
        {name && <b dir="auto">{name}</b>} <Handle of={handle} />
        {role && <span class="mod-tag">{role === 'OPERATOR' ? t('moderation.operator') : t('moderation.moderator')}</span>}
        {limited && <span class="mod-tag severe">{t('moderationLog.limited')}</span>}
        {suspended && <span class="mod-tag severe">{t('moderationLog.suspended')}</span>}
        {deleted && <span class="mod-tag severe">{t('moderationLog.accountDeleted')}</span>}
      </p>
    </div>
  );
}

export function AccountOrigin({ person: { createdAt, invitedBy } }: { readonly person: ModeratedUser }) {
  return (
    <>
      <span>{t('moderation.accountCreated', { time: fullTime(createdAt) })}</span>
      {invitedBy && <span>{rich('directory.invitedBy', { name: <Handle of={invitedBy} /> })}</span>}
    </>
  );
}

/** A product may display any part of a post's data, so moderators see all of it. */
export const formatData = (data: unknown): string => (data ? JSON.stringify(data) : '');

function PostData({ data }: { readonly data: unknown }) {
  if (!data) return null;
  return (
    <details open>
      <summary>{t('moderation.postData')}</summary>
      <PlainText text={formatData(data)} />
    </details>
  );
}

/** The text is not linked and the images are collapsed, because either may be harmful. */
export function PostEvidence({ post }: { readonly post: Evidence }) {
  const outcome = post.removed && outcomeOf(post.removed);
  return (
    <blockquote class="mod-quote">
      <p class="mod-meta">
        <Handle of={post.handle} /> <Time at={post.createdAt} />
        {post.isMessage && <span class="mod-tag">{t('moderation.directMessage')}</span>}
        {post.deleted && outcome !== 'restored' && (
          <span class="mod-tag severe">
            {t(post.isMessage ? 'moderationLog.messageDeleted' : post.removed && !outcome ? 'removals.done' : 'moderationLog.postDeleted')}
          </span>
        )}
        {post.url && <a href={siteUrl(post.url.slice(post.url.lastIndexOf('/@')))}>{t('moderation.viewPost')}</a>}
      </p>
      {post.channel && <ChannelLabel channel={post.channel} isPrivate={post.channel.access !== 'OPEN'} />}
      {post.erased && <p class="mod-meta">{t('moderation.erased')}</p>}
      <PlainText text={[post.contentWarning, post.text].filter(Boolean).join('\n')} />
      <PostData data={post.data} />
      {post.linkPreview && (
        <details open>
          <summary>{t('linkPreviews.title')}</summary>
          <PlainText text={Object.values(post.linkPreview).filter(Boolean).join('\n')} />
        </details>
      )}
      {post.edits.length > 0 && (
        <details>
          <summary>{t('edits.history')}</summary>
          {post.edits.map(({ text, contentWarning, data, createdAt }, at) => (
            <div key={at}>
              <PlainText text={[fullTime(createdAt), contentWarning, text].filter(Boolean).join('\n')} />
              <PostData data={data} />
            </div>
          ))}
        </details>
      )}
      <CollapsedMedia media={post.pictures} />
    </blockquote>
  );
}
