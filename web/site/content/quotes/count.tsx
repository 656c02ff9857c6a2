import { useEffect, useState } from 'preact/hooks';
import { ask } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { quoteCountOfPost } from '../edits/documents.ts';
import { openPostDialog } from '../posts/open-dialog.ts';

/** Shows the number of quotes, and opens their list. */
export function QuoteCount({ id }: { readonly id: string }) {
  const [count, setCount] = useState(0);
  useEffect(() => {
    ask<{ post: { quoteCount: number } | null }>(quoteCountOfPost, { id }).then(
      ({ post }) => setCount(post?.quoteCount ?? 0),
      () => undefined,
    );
  }, [id]);
  if (count === 0) return null;
  return (
    <button type="button" aria-haspopup="dialog" onClick={() => openPostDialog('quotes', id)}>
      {t('{count} quote|{count} quotes', { count })}
    </button>
  );
}
