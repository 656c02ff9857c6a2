import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Time } from '../../../ui/time.tsx';
import { useChanges } from '../edits/use-changes.ts';
import { filterWarningOf } from '../../graph/filters/filter-warning.ts';
import { FilteredPost } from '../../graph/filters/filtered-post.tsx';
import { Gallery } from '../../instance/media/gallery.tsx';
import { LongText } from '../../components/long-text.tsx';
import { openPostDialog } from './open-dialog.ts';
import type { Post } from '../../model/fragments.generated.ts';
import { EmojiText } from '../../components/emoji-text.tsx';
import { LinkCard } from '../link-previews/card.tsx';
import { PollCard } from '../polls/poll.tsx';
import { QuoteCard } from '../quotes/quote.tsx';
import { FormattedText } from '../../components/formatted-text.tsx';
import { mentionRangesOf } from '../../model/mentions.ts';

/** A post's text, images, poll, link preview and quote. A content warning hides all of them. The sensitive flag alone hides only the images. */
export function PostText({ post, isFocal = false }: { readonly post: Post; readonly isFocal?: boolean }) {
  const { text, media, contentWarning, sensitive } = post;
  const [isOpen, setOpen] = useState(false);
  const [isFilterDismissed, setFilterDismissed] = useState(false);
  useChanges(post);
  const isShown = contentWarning === null || isOpen;
  const filtered = filterWarningOf(post.viewerFilters);
  if (filtered && !isFilterDismissed) return <FilteredPost warning={filtered} onShow={() => setFilterDismissed(true)} />;
  const mediaWarning = filterWarningOf(post.viewerFilters, 'media') ?? (sensitive ? t('posts.sensitive') : null);
  const warning = contentWarning ?? (media.length > 0 || post.linkPreview?.image ? mediaWarning : null);
  const ranges = mentionRangesOf(post);
  const mentioned = (_: string, offset: number) => ranges?.find(({ start }) => start === offset)?.user.handle;
  // Only a post with data can lack both text and images.
  const isDataOnly = text.trim() === '' && media.length === 0;
  const body = isDataOnly ? (
    <p class="post-notice">{t('posts.dataOnly')}</p>
  ) : (
    text !== '' && (
      <LongText language={post.language}>
        <FormattedText text={text} remote={post.remote} mentioned={mentioned} />
      </LongText>
    )
  );
  return (
    <>
      {contentWarning === null && body}
      {warning !== null && (
        <p class="post-warning">
          <bdi>
            <EmojiText text={warning} remote={post.remote} />
          </bdi>
          <button type="button" class="button small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {isOpen ? t('common.hide') : t('common.show')}
          </button>
        </p>
      )}
      {contentWarning !== null && isOpen && body}
      {media.length > 0 && (
        <Gallery media={media} isHidden={warning !== null && !isOpen} onShow={() => setOpen(true)} isFullSize={isFocal} />
      )}
      {isShown && post.poll && <PollCard key={post.id} id={post.id} poll={post.poll} />}
      {isShown && post.linkPreview && <LinkCard preview={post.linkPreview} showsImage={warning === null || isOpen} />}
      {isShown && post.quote && <QuoteCard quote={post.quote} />}
      {post.editedAt && (
        <button class="post-edited" type="button" aria-haspopup="dialog" onClick={() => openPostDialog('versions', post.id)}>
          {t('edits.edited')} · <Time at={post.editedAt} />
        </button>
      )}
    </>
  );
}
