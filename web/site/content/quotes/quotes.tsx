import { useMemo } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { createPaged } from '../../model/pagination.ts';
import { storePost } from '../../model/posts.ts';
import { PagedList } from '../../components/paged-list.tsx';
import type { PostDialogProps } from '../posts/open-dialog.ts';
import { PostRow } from '../posts/post.tsx';
import { HiddenQuotes } from './hidden-quotes.tsx';
import { quotesQuery } from './operations.generated.ts';
import './quotes.css';

export function QuotesDialog({ id, onClose }: PostDialogProps) {
  const list = useMemo(() => createPaged(quotesQuery, { id }, ({ node }) => (storePost(node), node.id)), [id]);
  return (
    <Dialog title={t('quotes.title')} onClose={onClose}>
      <div class="quotes">
        <PagedList
          label={t('quotes.title')}
          list={list}
          keyOf={(each) => `quote ${each}`}
          renderItem={(each) => <PostRow key={each} id={each} showsMuted />}
          empty={<p>{t('common.empty')}</p>}
        />
      </div>
      <HiddenQuotes id={id} onDone={onClose} />
    </Dialog>
  );
}
