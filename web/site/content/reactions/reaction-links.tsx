import { useMemo, useState } from 'preact/hooks';
import { locale, t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { createPaged } from '../../model/pagination.ts';
import { storeUser } from '../../model/users.ts';
import { PagedList } from '../../components/paged-list.tsx';
import { UserRow } from '../../graph/relationships/user-row.tsx';
import { QuoteCount } from '../quotes/count.tsx';
import type { Post } from '../../model/fragments.generated.ts';
import { heart } from './like-state.ts';
import { repostedByQuery, likedByQuery } from './operations.generated.ts';
import './reaction-links.css';

const queries = { likeCount: likedByQuery, repostCount: repostedByQuery };
type Count = keyof typeof queries;

const titles: Record<Count, string> = { repostCount: t('posts.reposts'), likeCount: t('posts.likes') };
const labels = { repostCount: 'posts.repostCount', likeCount: 'posts.likeCount' } as const;

export function ReactionLinks({ post }: { readonly post: Post }) {
  const [open, setOpen] = useState<Count>();
  const counts = (['repostCount', 'likeCount'] as const).filter((count) => post[count] > 0);
  return (
    <div class="reaction-links">
      {counts.map((count) => (
        <button key={count} type="button" aria-haspopup="dialog" onClick={() => setOpen(count)}>
          {t(labels[count], { count: post[count] })}
        </button>
      ))}
      <QuoteCount key={post.id} id={post.id} />
      {open && (
        <Dialog title={titles[open]} onClose={() => setOpen(undefined)}>
          {open === 'likeCount' ? <Likers post={post} /> : <ReactingUsers id={post.id} count={open} emoji={null} />}
        </Dialog>
      )}
    </div>
  );
}

function Likers({ post: { id, reactions } }: { readonly post: Post }) {
  const [chosen, choose] = useState<string | null>(null);
  return (
    <>
      {(reactions.some(({ emoji }) => emoji !== heart) || chosen) && (
        <div class="reaction-filter" role="group" aria-label={t('reactions.title')}>
          <button class="button small" type="button" aria-pressed={chosen === null} onClick={() => choose(null)}>
            {t('reactions.all')}
          </button>
          {reactions.map(({ emoji, count }) => (
            <button key={emoji} class="button small" type="button" aria-pressed={emoji === chosen} onClick={() => choose(emoji)}>
              {emoji} {count.toLocaleString(locale)}
            </button>
          ))}
        </div>
      )}
      <ReactingUsers key={chosen} id={id} count="likeCount" emoji={chosen} />
    </>
  );
}

function ReactingUsers({ id, count, emoji }: { readonly id: string; readonly count: Count; readonly emoji: string | null }) {
  const list = useMemo(
    () => createPaged(queries[count], { id, ...(emoji && { emoji }) }, ({ node }) => storeUser(node)),
    [id, count, emoji],
  );
  return (
    <PagedList
      label={titles[count]}
      list={list}
      keyOf={({ handle }) => `${id} ${count} ${handle}`}
      renderItem={({ handle, bio }) => <UserRow key={handle} handle={handle} bio={bio} />}
      empty={<p>{t('common.noUsers')}</p>}
    />
  );
}
