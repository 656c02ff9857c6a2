import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { Time } from '../../../ui/time.tsx';
import { isMutedOrBlocked } from '../../model/users.ts';
import { postPath } from '../../model/posts.ts';
import type { Quote, QuotedPost } from '../../model/types.ts';
import { filterWarningOf } from '../../graph/filters/filter-warning.ts';
import { summaryOf } from '../posts/summary.ts';
import { textPartsWithAddresses } from '../../../../src/text/addresses.ts';
import { DisplayName } from '../../components/emoji-text.tsx';
import { UserHandle } from '../../components/user-handle.tsx';
import './quotes.css';

export function QuoteCard({ quote: { state, post } }: { readonly quote: Quote }) {
  if (post && !isMutedOrBlocked(post.author.handle))
    return (
      <a class="quote" href={siteUrl(postPath(post))}>
        <Quoted post={post} />
      </a>
    );
  return <p class="quote gone">{state === 'REVOKED' ? t('quotes.revoked') : t('quotes.unavailable')}</p>;
}

/** A preview of a quoted post that respects content warnings and filters. */
export function Quoted({ post }: { readonly post: QuotedPost }) {
  const { author, createdAt, editedAt, contentWarning, sensitive, viewerFilters } = post;
  const [image] =
    sensitive || contentWarning || filterWarningOf(viewerFilters) || filterWarningOf(viewerFilters, 'media') ? [] : post.media;
  return (
    <>
      <div>
        <p class="quote-author">
          <b translate={false}>
            <DisplayName of={author} />
          </b>{' '}
          <UserHandle handle={author.handle} /> <Time at={createdAt} />
        </p>
        <p class="quote-text" dir="auto">
          {textPartsWithAddresses(summaryOf(post), () => true).map(({ type, text }) => (type === 'mention' ? <bdi>{text}</bdi> : text))}
        </p>
        {post.poll && (
          <small class="quote-poll">
            <Icon name="poll" /> {post.poll.ended ? t('polls.ended') : t('polls.poll')}
          </small>
        )}
        {editedAt && (
          <small>
            {t('edits.edited')} · <Time at={editedAt} />
          </small>
        )}
      </div>
      {image && (
        <span class="quote-media">
          <img src={image.previewUrl} alt={image.description ?? ''} loading="lazy" />
          {image.playback && (
            <span class="image-overlay" role="img" aria-label={image.playback.type === 'AUDIO' ? t('clips.audio') : t('clips.video')}>
              <Icon name="play" />
            </span>
          )}
        </span>
      )}
    </>
  );
}
