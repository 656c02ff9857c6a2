import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Empty } from '../../components/empty.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { PagedList } from '../../components/paged-list.tsx';
import { Query } from '../../components/query.tsx';
import { createPaged } from '../../model/pagination.ts';
import { RemovedPostCard } from './card.tsx';
import { removedPostQuery, removedPostsQuery } from './operations.generated.ts';

/** Lists the viewer's own removed posts. */
export function RemovedPostsPage() {
  const list = useMemo(() => createPaged(removedPostsQuery, {}, ({ node }) => node), []);
  return (
    <>
      <PageHeader title={t('removals.title')} hasBack parentPath="/standing" />
      <p class="removal removal-note">{t('removals.intro')}</p>
      <PagedList
        label={t('removals.title')}
        list={list}
        keyOf={({ id }) => `removed ${id}`}
        renderItem={(post) => <RemovedPostCard key={post.id} post={post} />}
        empty={<Empty title={t('trends.noneRemoved')} />}
      />
    </>
  );
}

interface RemovedPostAtProps {
  readonly path: string;
  readonly onChange: () => void;
  /** Shown unless the path is that of a removed post that the viewer may read. */
  readonly children: ComponentChildren;
}

export function RemovedPostAt({ path, onChange, children }: RemovedPostAtProps) {
  return (
    <Query query={removedPostQuery} variables={{ url: path }}>
      {({ removedPost }) => (removedPost ? <RemovedPostCard post={removedPost} onChange={onChange} /> : children)}
    </Query>
  );
}

export function RemovedPostById({ id }: { readonly id: string }) {
  return (
    <Query query={removedPostQuery} variables={{ id }}>
      {({ removedPost }) => removedPost && <RemovedPostCard post={removedPost} />}
    </Query>
  );
}
