import { signal, type Signal } from '@preact/signals';
import { siteUrl } from '../../../base/urls.ts';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { storeUser } from '../../model/users.ts';
import { UserRow } from '../../graph/relationships/user-row.tsx';
import { useViewCache } from '../../navigation/use-view-cache.ts';
import { alsoFoundQuery } from './operations.generated.ts';
import { expectType } from '../../../base/operation.ts';

interface Found {
  readonly people: readonly { readonly handle: string; readonly bio: string }[];
  readonly channels: readonly { readonly id: string; readonly name: string; readonly access: string }[];
  readonly tags: readonly string[];
}

function search(text: string): Signal<Found | null> {
  const found = signal<Found | null>(null);
  void execute(alsoFoundQuery, { text })
    .then(({ people, channels, hashtags }) => {
      found.value = {
        people: people.edges.map(({ node }) => expectType(node, 'User')).map((user) => ({ handle: storeUser(user).handle, bio: user.bio })),
        channels: channels.edges.map(({ node }) => expectType(node, 'Channel')),
        tags: hashtags.edges.map(({ node }) => expectType(node, 'Hashtag').tag),
      };
    })
    .catch(() => undefined);
  return found;
}

/** Shows matching users, channels and hashtags above the post results. */
export function AlsoFound({ text, onPeople }: { readonly text: string; readonly onPeople: () => void }) {
  const found = useViewCache('also found', () => search(text)).value;
  if (!found || found.people.length + found.channels.length + found.tags.length === 0) return null;
  return (
    <section class="also-found" aria-label={t('search.alsoFound')}>
      {found.people.map((person) => (
        <UserRow key={person.handle} {...person} />
      ))}
      <p>
        {found.people.length > 0 && (
          <button class="button small" type="button" onClick={onPeople}>
            {t('search.allPeople')}
          </button>
        )}
        {found.channels.map(({ id, name, access }) => (
          <a key={id} class="button small" href={siteUrl(`/channels/${id}`)}>
            <Icon name={access === 'OPEN' ? 'channel' : 'lock'} />
            <bdi>{name}</bdi>
          </a>
        ))}
        {found.tags.map((tag) => (
          <a key={tag} class="button small" href={siteUrl(`/tags/${encodeURIComponent(tag)}`)}>
            <Icon name="hash" />
            <bdi>{tag}</bdi>
          </a>
        ))}
      </p>
    </section>
  );
}
