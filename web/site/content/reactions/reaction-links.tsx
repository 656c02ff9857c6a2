import { useMemo, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { createPaged } from '../../model/pagination.ts';
import { storeUser } from '../../model/users.ts';
import { PagedList } from '../../components/paged-list.tsx';
import { UserRow } from '../../graph/relationships/user-row.tsx';
import { QuoteCount } from '../quotes/count.tsx';
import type { Post } from '../../model/fragments.generated.ts';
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
          <ReactingUsers id={post.id} count={open} />
        </Dialog>
      )}
    </div>
  );
}

function ReactingUsers({ id, count }: { readonly id: string; readonly count: Count }) {
  const list = useMemo(() => createPaged(queries[count], { id }, ({ node }) => storeUser(node)), [id, count]);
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
