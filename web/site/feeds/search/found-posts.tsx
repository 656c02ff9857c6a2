import type { ComponentChildren } from 'preact';
import { expectType } from '../../../base/operation.ts';
import { language, t } from '../../../base/texts.ts';
import { PagedList } from '../../components/paged-list.tsx';
import { PostRow } from '../../content/posts/post.tsx';
import { createPaged } from '../../model/pagination.ts';
import { storePost } from '../../model/posts.ts';
import { useViewCache } from '../../navigation/use-view-cache.ts';
import { searchPostsQuery } from './operations.generated.ts';

interface FoundPostsProps {
  readonly text: string;
  /** The id of the only channel to search. */
  readonly channel?: string;
  readonly empty: ComponentChildren;
}

export function FoundPosts({ text, channel, empty }: FoundPostsProps) {
  const list = useViewCache(`found posts ${text}`, () =>
    createPaged(searchPostsQuery, { text, language, channel: channel ?? null }, ({ node }) => {
      const post = expectType(node, 'Post');
      storePost(post);
      return post;
    }),
  );
  return (
    <PagedList
      label={t('posts.title')}
      list={list}
      keyOf={({ id }) => id}
      renderItem={({ id }) => <PostRow key={id} id={id} />}
      empty={empty}
    />
  );
}

/** These are the minus signs and quotation marks that the server's `parsePostSearch` accepts. */
const quotes = String.raw`"\u00ab\u00bb\u201c\u201d\u201e\u300c\u300d\uff02`;
const exclusion = new RegExp(String.raw`(^|\s)[-\u2013\u2212\uff0d]([${quotes}][^${quotes}]*[${quotes}]|\S+)`, 'g');

/** Returns what to try after a search that found no posts. */
export const noPostsHint = (text: string): string =>
  text.replaceAll(exclusion, '').trim() === '' ? t('search.onlyExclusions') : t('search.noResultsHint');
