import { batch, signal } from '@preact/signals';
import { siteUrl } from '../../../base/urls.ts';
import { locale, rich, t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { createPaged } from '../../model/pagination.ts';
import { useTitle } from '../../components/page-header.tsx';
import { ForYouLink } from '../ranked/link.tsx';
import { SuggestedUsers } from '../suggestions/suggested-users.tsx';
import { PagedList } from '../../components/paged-list.tsx';
import { useViewCache } from '../../navigation/use-view-cache.ts';
import { navigate, route } from '../../navigation/router.ts';
import { AlsoFound } from './also-found.tsx';
import { Empty } from '../../components/empty.tsx';
import { UserList } from '../../graph/follows/user-list.tsx';
import { expectType } from '../../../base/operation.ts';
import { storeUser } from '../../model/users.ts';
import { searchUsersQuery, searchHashtagsQuery, type SearchHashtagsQuery } from './operations.generated.ts';
import { site } from '../../../base/site.ts';
import { canResolve } from '../../model/resolve.ts';
import { viewer } from '../../model/viewer.ts';
import { Lookup } from './lookup.tsx';
import { FoundPosts, noPostsHint } from './found-posts.tsx';
import { queryLengthMax, SearchField } from './search-field.tsx';
import { FoundAnnouncements } from './announcements.tsx';

const kinds = { posts: t('posts.title'), people: t('common.people'), hashtags: t('search.hashtags') } as const;
type Kind = keyof typeof kinds;

const count = new Intl.NumberFormat(locale, { notation: 'compact' });
const urlLengthMax = 2_000;

/** What the user typed without pressing Enter. Any other query counts as submitted, such as one in a link from another server. */
const unsubmitted = signal('');

/** The query is stored in the URL, so that it can be shared and Back restores it. */
export function Search() {
  const { query } = route.value;
  const text = query.get('q') ?? '';
  const requestedKind = query.get('in') ?? '';
  const kind = Object.hasOwn(kinds, requestedKind) ? (requestedKind as Kind) : 'posts';
  const search = (next: string, nextKind: Kind) =>
    navigate(`/search?${new URLSearchParams({ q: next, ...(nextKind !== 'posts' && { in: nextKind }) }).toString()}`, { replace: true });
  const onSearch = (next: string, isSubmitted: boolean) =>
    batch(() => {
      unsubmitted.value = isSubmitted ? '' : next;
      search(next, kind);
    });
  useTitle(text === '' ? t('search.title') : `${text} · ${t('search.title')}`);
  const results = (
    <>
      <div class="tabs" role="group" aria-label={t('search.tabs')}>
        {Object.entries(kinds).map(([name, label]) => (
          <button key={name} type="button" aria-pressed={kind === name} onClick={() => search(text, name as Kind)}>
            {label}
          </button>
        ))}
      </div>
      {kind === 'posts' && <AlsoFound key={text} text={text} onPeople={() => search(text, 'people')} />}
      {kind === 'posts' && <FoundAnnouncements key={`announcements ${text}`} text={text} />}
      <Results key={`${kind} ${text}`} text={text} kind={kind} />
    </>
  );
  return (
    <>
      <header class="head">
        <h1 class="visually-hidden">{t('search.title')}</h1>
        <SearchField label={t('search.title')} text={text} maxLength={site.federates ? urlLengthMax : queryLengthMax} onSearch={onSearch} />
      </header>
      {text === '' ? (
        <>
          <Empty title={t('search.intro')} text={t('search.hint')}>
            {site.federates && viewer.value && <p>{t('fediverse.searchHint')}</p>}
            <ForYouLink />
          </Empty>
          <SuggestedUsers />
        </>
      ) : canResolve(text) ? (
        <Lookup key={text} text={text} isSubmitted={text !== unsubmitted.value}>
          {text.length <= queryLengthMax && results}
        </Lookup>
      ) : (
        results
      )}
    </>
  );
}

function Results({ text, kind }: { readonly text: string; readonly kind: Kind }) {
  switch (kind) {
    case 'people':
      return <Users text={text} />;
    case 'hashtags':
      return <Hashtags text={text} />;
    case 'posts':
      return <FoundPosts text={text} empty={<NoPosts text={text} />} />;
  }
}

function Users({ text }: { readonly text: string }) {
  const create = () => createPaged(searchUsersQuery, { text }, ({ node }) => storeUser(expectType(node, 'User')));
  return <UserList cacheKey="users" create={create} label={t('common.people')} empty={t('search.noPeople')} />;
}

function NoPosts({ text }: { readonly text: string }) {
  return (
    <Empty title={t('search.noPosts')} text={t('channelSearch.scope')}>
      <p>{noPostsHint(text)}</p>
    </Empty>
  );
}

type Hashtag = Extract<SearchHashtagsQuery['page']['edges'][number]['node'], { __typename: 'Hashtag' }>;

function Hashtags({ text }: { readonly text: string }) {
  const list = useViewCache('hashtags', () => createPaged(searchHashtagsQuery, { text }, ({ node }) => expectType(node, 'Hashtag')));
  const renderItem = ({ tag, postCount }: Hashtag) => (
    <article class="tag" key={tag}>
      <a href={siteUrl(`/tags/${encodeURIComponent(tag)}`)}>
        <Icon name="hash" />
        <b>
          <bdi>{tag}</bdi>
        </b>
        <span>{rich('posts.count', { count: postCount, number: <bdi>{count.format(postCount)}</bdi> })}</span>
      </a>
    </article>
  );
  return (
    <PagedList
      label={t('search.hashtags')}
      list={list}
      keyOf={({ tag }) => tag}
      renderItem={renderItem}
      empty={<Empty title={t('search.noHashtags')} text={t('channelSearch.noHashtagsHint')} />}
    />
  );
}
