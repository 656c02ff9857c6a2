import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { openPostDialog } from '../posts/open-dialog.ts';
import { quoteCountQuery } from './operations.generated.ts';

/** Shows the number of quotes, and opens their list. */
export function QuoteCount({ id }: { readonly id: string }) {
  const [count, setCount] = useState(0);
  useEffect(() => {
    execute(quoteCountQuery, { id }).then(
      ({ post }) => setCount(post?.quoteCount ?? 0),
      () => undefined,
    );
  }, [id]);
  if (count === 0) return null;
  return (
    <button type="button" aria-haspopup="dialog" onClick={() => openPostDialog('quotes', id)}>
      {t('quotes.count', { count })}
    </button>
  );
}
