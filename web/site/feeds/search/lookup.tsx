import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { ApiError } from '../../../base/api.ts';
import { useEffect } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Spinner } from '../../../ui/spinner.tsx';
import { Empty } from '../../components/empty.tsx';
import { PostRow } from '../../content/posts/post.tsx';
import { UserRow } from '../../graph/relationships/user-row.tsx';
import { resolveRemote, type Resolved } from '../../model/resolve.ts';
import { useViewCache } from '../../navigation/use-view-cache.ts';

interface LookupProps {
  readonly text: string;
  /** False while the user may still be typing. */
  readonly isSubmitted: boolean;
  /** The local search results, which are shown until the lookup starts. */
  readonly children: ComponentChildren;
}

/** Fetches an account or a post from its server. */
export function Lookup({ text, isSubmitted, children }: LookupProps) {
  const state = useViewCache(`lookup ${text}`, () => signal<'idle' | 'loading' | ApiError | Resolved>('idle'));
  const lookUp = async () => {
    state.value = 'loading';
    state.value = await resolveRemote(text).catch((error: ApiError) => error);
  };
  useEffect(() => void (isSubmitted && state.peek() === 'idle' && lookUp()), [state, isSubmitted]);
  const { value } = state;
  const button = (
    <button class="button main" type="button" onClick={() => void lookUp()}>
      {value === 'idle' ? t('fediverse.lookUp') : t('common.retry')}
    </button>
  );
  if (value === 'loading' || (value === 'idle' && isSubmitted)) return <Spinner />;
  if (value === 'idle')
    return (
      <>
        <p class="list-end">{button}</p>
        {children}
      </>
    );
  if (value instanceof ApiError)
    return (
      <Empty title={t('search.noResults')} text={value.message}>
        {button}
      </Empty>
    );
  if (value.post) return <PostRow id={value.post.id} showsMuted />;
  if (value.user) return <UserRow handle={value.user.handle} bio={value.user.bio} />;
  return (
    <Empty title={t('search.noResults')} text={t('fediverse.notFound')}>
      {button}
    </Empty>
  );
}
