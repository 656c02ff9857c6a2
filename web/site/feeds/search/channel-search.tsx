import { useEffect, useRef } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Empty } from '../../components/empty.tsx';
import { useHistoryState } from '../../navigation/use-history-state.ts';
import { FoundPosts, noPostsHint } from './found-posts.tsx';
import { SearchField } from './search-field.tsx';

/** The search tab of a channel's page. */
export function ChannelSearch({ id }: { readonly id: string }) {
  const [text, setText] = useHistoryState('search', '');
  const field = useRef<HTMLDivElement>(null);
  // After Back, the reader wants the results, and not the keyboard.
  useEffect(() => {
    if (text === '') field.current!.querySelector('input')!.focus();
  }, []);
  return (
    <div class="channel-search">
      <div role="search" aria-label={t('channelSearch.title')} ref={field}>
        <SearchField label={t('channelSearch.title')} text={text} onSearch={setText} />
      </div>
      {text === '' ? (
        <p>{t('search.hint')}</p>
      ) : (
        <FoundPosts key={text} text={text} channel={id} empty={<Empty title={t('channelSearch.noPosts')} text={noPostsHint(text)} />} />
      )}
    </div>
  );
}
