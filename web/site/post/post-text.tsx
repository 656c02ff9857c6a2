import { useState } from 'preact/hooks';
import { t } from '../../base/texts.ts';
import type { Post } from '../data/types.ts';
import { MutedText } from '../peace/muted-text.tsx';
import { Gallery } from '../pictures/gallery.tsx';
import { LongText } from './long-text.tsx';

/** Text and pictures: behind the warning, if there is one. Of a sensitive post without one, only the pictures are. */
export function PostText({ post, isFocal = false }: { readonly post: Post; readonly isFocal?: boolean }) {
  const { text, media, contentWarning, sensitive } = post;
  const [isOpen, setOpen] = useState(false);
  const [isWanted, setWanted] = useState(false);
  if (post.viewerMutedWords?.length && !isWanted) return <MutedText onShow={() => setWanted(true)} />;
  const warning = contentWarning ?? (sensitive && media.length > 0 ? t('Marked as sensitive') : null);
  const words = text !== '' && <LongText text={text} language={post.language} />;
  return (
    <>
      {contentWarning === null && words}
      {warning !== null && (
        <p class="post-warning">
          <bdi>{warning}</bdi>
          <button type="button" class="button small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {isOpen ? t('Hide') : t('Show')}
          </button>
        </p>
      )}
      {contentWarning !== null && isOpen && words}
      {media.length > 0 && <Gallery media={media} isHidden={warning !== null && !isOpen} onShow={() => setOpen(true)} isSharp={isFocal} />}
    </>
  );
}

/** A post in words alone, without what it hides. */
export function gistOf({ contentWarning, text, media, sensitive, viewerMutedWords }: Post): string {
  if (viewerMutedWords?.length) return t('Has a word that you have muted');
  return contentWarning || text || (!sensitive && media[0]?.description) || t('A picture|{count} pictures', { count: media.length });
}
