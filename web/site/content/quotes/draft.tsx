import { useEffect } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { draftOf, saveDraft } from '../../model/drafts.ts';
import { refreshPost, cachedPost } from '../../model/posts.ts';
import { Quoted } from './quote.tsx';

export function DraftQuote({ draftKey }: { readonly draftKey: string }) {
  const { quote } = draftOf(draftKey);
  const post = quote && cachedPost(quote).value;
  // After a reload, the quoted post is not cached yet.
  useEffect(() => void (quote && !post && refreshPost(quote)), [quote]);
  if (!quote) return null;
  return (
    <div class="quote">
      {post ? <Quoted post={post} /> : <div>{t('quotes.unavailable')}</div>}
      <button class="round-button" type="button" aria-label={t('quotes.remove')} onClick={() => saveDraft(draftKey, { quote: undefined })}>
        <Icon name="close" />
      </button>
    </div>
  );
}
