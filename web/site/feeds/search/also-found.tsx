import { signal } from '@preact/signals';
import type { Signal } from '@preact/signals';
import { to } from '../../../base/urls.ts';
import { ask } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { queries } from '../../model/documents.ts';
import { keepPerson } from '../../model/users.ts';
import type { ListedPerson } from '../../model/types.ts';
import { PersonRow } from '../../graph/relationships/user-row.tsx';
import { useKept } from '../../navigation/use-view-cache.ts';

interface Found {
  readonly people: { readonly edges: readonly { readonly node: ListedPerson }[] };
  readonly hashtags: { readonly edges: readonly { readonly node: { readonly tag: string } }[] };
}

function look(text: string): Signal<Found | null> {
  const found = signal<Found | null>(null);
  void ask<Found>(queries.searchBeside, { text })
    .then((answer) => {
      for (const { node } of answer.people.edges) keepPerson(node);
      found.value = answer;
    })
    .catch(() => undefined);
  return found;
}

/** People and hashtags that a search among posts alone would miss. */
export function AlsoFound({ text, onPeople }: { readonly text: string; readonly onPeople: () => void }) {
  const found = useKept('also found', () => look(text)).value;
  if (!found || found.people.edges.length + found.hashtags.edges.length === 0) return null;
  return (
    <section class="also-found" aria-label={t('People and hashtags')}>
      {found.people.edges.map(({ node: { handle } }) => (
        <PersonRow key={handle} handle={handle} />
      ))}
      <p>
        {found.people.edges.length > 0 && (
          <button class="button small" type="button" onClick={onPeople}>
            {t('All people')}
          </button>
        )}
        {found.hashtags.edges.map(({ node: { tag } }) => (
          <a key={tag} class="button small" href={to(`/tags/${encodeURIComponent(tag)}`)}>
            <Icon name="hash" />
            <bdi>{tag}</bdi>
          </a>
        ))}
      </p>
    </section>
  );
}
