import { useMemo } from 'preact/hooks';
import { t } from '../../base/texts.ts';
import { Dialog } from '../../parts/dialog.tsx';
import { createPaged } from '../data/paged.ts';
import { keepPost } from '../data/posts.ts';
import type { Edge } from '../data/types.ts';
import { quotesOfPost } from '../edits/documents.ts';
import { PagedList } from '../lists/paged-list.tsx';
import type { PostDialogProps } from '../post/post-dialog.tsx';
import { PostRow } from '../post/post.tsx';
import { HiddenQuotes } from './hidden-quotes.tsx';
import './quotes.css';

export function QuotesDialog({ id, onClose }: PostDialogProps) {
  const list = useMemo(() => createPaged(quotesOfPost, { id }, ({ node }: Edge) => (keepPost(node), node.id)), [id]);
  return (
    <Dialog title={t('Who quoted')} onClose={onClose}>
      <div class="quotes">
        <PagedList
          label={t('Who quoted')}
          list={list}
          keyOf={(each) => `quote ${each}`}
          show={(each) => <PostRow key={each} id={each} showsMuted />}
          empty={<p>{t('Nothing yet')}</p>}
        />
      </div>
      <HiddenQuotes id={id} onDone={onClose} />
    </Dialog>
  );
}
