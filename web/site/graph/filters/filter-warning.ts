import { t } from '../../../base/texts.ts';
import { route } from '../../navigation/router.ts';
import type { FilterContext } from './operations.generated.ts';
import type { Post } from '../../model/fragments.generated.ts';

/** The text that replaces a post, or only its media, on the current page, if one of the viewer's filters applies here. */
export function filterWarningOf(matches: Post['viewerFilters'], part: 'post' | 'media' = 'post'): string | undefined {
  const applying = matches?.filter(
    ({ action, contexts }) => (action === 'BLUR') === (part === 'media') && contexts.includes(contextOf(route.value.path)),
  );
  if (!applying?.length) return undefined;
  // The title of a muted word is the word itself, which its reader does not want to see.
  if (applying.some(({ action }) => action === 'HIDE')) return t('filters.hasMutedWord');
  return t('filters.matched', { title: applying.map(({ title }) => title).join(', ') });
}

function contextOf(path: string): FilterContext {
  const [, first = '', second] = path.split('/');
  if (first.startsWith('@')) return second ? 'THREAD' : 'ACCOUNT';
  if (first === 'notifications') return 'NOTIFICATIONS';
  return ['everyone', 'explore', 'tags', 'search'].includes(first) ? 'PUBLIC' : 'HOME';
}
