import { signal } from '@preact/signals';
import type { Signal } from '@preact/signals';
import { to } from '../../../base/urls.ts';
import { ask } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { keepPerson } from '../../model/users.ts';
import { PersonRow } from '../../graph/relationships/user-row.tsx';
import { useKept } from '../../navigation/use-view-cache.ts';
import { alsoFoundQuery } from './operations.generated.ts';
import { expectType } from '../../../base/operation.ts';

interface Found {
  readonly handles: readonly string[];
  readonly tags: readonly string[];
}

function look(text: string): Signal<Found | null> {
  const found = signal<Found | null>(null);
  void ask(alsoFoundQuery, { text })
    .then(({ people, hashtags }) => {
      found.value = {
        handles: people.edges.map(({ node }) => keepPerson(expectType(node, 'User')).handle),
        tags: hashtags.edges.map(({ node }) => expectType(node, 'Hashtag').tag),
      };
    })
    .catch(() => undefined);
  return found;
}

/** People and hashtags that a search among posts alone would miss. */
export function AlsoFound({ text, onPeople }: { readonly text: string; readonly onPeople: () => void }) {
  const found = useKept('also found', () => look(text)).value;
  if (!found || found.handles.length + found.tags.length === 0) return null;
  return (
    <section class="also-found" aria-label={t('People and hashtags')}>
      {found.handles.map((handle) => (
        <PersonRow key={handle} handle={handle} />
      ))}
      <p>
        {found.handles.length > 0 && (
          <button class="button small" type="button" onClick={onPeople}>
            {t('All people')}
          </button>
        )}
        {found.tags.map((tag) => (
          <a key={tag} class="button small" href={to(`/tags/${encodeURIComponent(tag)}`)}>
            <Icon name="hash" />
            <bdi>{tag}</bdi>
          </a>
        ))}
      </p>
    </section>
  );
}
