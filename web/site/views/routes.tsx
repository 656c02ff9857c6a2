import type { ComponentChildren } from 'preact';
import { handleMeantBy } from '../../../src/words/handles.ts';
import { t } from '../../base/texts.ts';
import { lazy } from '../../parts/lazy.tsx';
import { viewer } from '../data/viewer.ts';
import { claim } from '../router.ts';
import { Empty } from './empty.tsx';
import { Profile } from './profile.tsx';
import { Thread } from './thread.tsx';
import { Everyone, Hashtag, Home, Saved } from './timelines.tsx';
import { Welcome } from './welcome.tsx';

type Routes = Readonly<Record<string, (props: object) => ComponentChildren>>;

const Enter = lazy(async () => (await import('./enter.tsx')).Enter);
const PeopleOf = lazy(async () => (await import('./people-of.tsx')).PeopleOf);

const open: Routes = {
  '/': () => (viewer.value ? <Home /> : <Welcome />),
  '/recover': lazy(async () => (await import('../keys/recover.tsx')).Recover),
  '/link': lazy(async () => (await import('../keys/login-link.tsx')).LoginLink),
  '/provider': lazy(async () => (await import('../keys/from-provider.tsx')).FromProvider),
  '/everyone': Everyone,
  '/join': () => <Enter isNew />,
  '/search': lazy(async () => (await import('./search.tsx')).Search),
  '/login': () => <Enter isNew={false} />,
};

/** For whoever is signed in alone. */
const own: Routes = {
  '/notifications': lazy(async () => (await import('./notifications.tsx')).Notifications),
  '/bookmarks': () => <Saved name="bookmarked" title={t('Bookmarks')} />,
  '/likes': () => <Saved name="liked" title={t('Likes')} />,
  '/settings': lazy(async () => (await import('./settings.tsx')).Settings),
};

claim(Object.keys({ ...open, ...own }));

/** What to show at a path of the site. */
export function viewOf(path: string): ComponentChildren {
  const View = own[path] && !viewer.value ? open['/login'] : (own[path] ?? open[path]);
  if (View) return <View key={path} />;
  const [, first = '', second] = path.split('/');
  if (first === 'tags' && second) return <Hashtag key={second} tag={second} />;
  if (!first.startsWith('@')) return <Empty title={t('There is nothing here')} text={t('The address may be mistyped.')} />;
  const handle = handleMeantBy(first) ?? first.slice(1);
  if (second === undefined) return <Profile key={handle} handle={handle} />;
  if (second === 'followers' || second === 'following') return <PeopleOf key={path} handle={handle} list={second} />;
  return <Thread key={path} path={path} />;
}
