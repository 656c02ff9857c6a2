import { useEffect, useState } from 'preact/hooks';
import { to } from '../../../base/urls.ts';
import { ask } from '../../../base/api.ts';
import { rich, t } from '../../../base/texts.ts';
import { Murmuration } from '../../../ui/murmuration.tsx';
import { SiteLinks } from '../../instance/about/links.tsx';
import { queries } from '../../model/documents.ts';
import { useSuggestions } from './suggestions.ts';
import { Names } from '../../components/names.tsx';
import { PersonRow } from '../../graph/relationships/user-row.tsx';

export { hasFollowedNearby } from './suggestions.ts';

export function PeopleNearby() {
  const people = useSuggestions();
  if (people.length === 0) return null;
  return (
    <section class="people-nearby">
      <h2>{t('Birds nearby')}</h2>
      {people.map(({ user: { handle }, followedBy }) => (
        <PersonRow
          key={handle}
          handle={handle}
          note={followedBy.length > 0 && rich('Followed by {names}', { names: <Names of={followedBy} /> })}
        />
      ))}
    </section>
  );
}

/** At the side, where there is room. */
export function Nearby() {
  const [mayWatch, setMayWatch] = useState(false);
  useEffect(() => {
    // Refused to all but operators.
    void ask(queries.mayWatch)
      .then(() => setMayWatch(true))
      .catch(() => undefined);
  }, []);
  return (
    <aside class="nearby" aria-label={t('Around')}>
      <div class="nearby-sky">
        <Murmuration />
      </div>
      <PeopleNearby />
      <footer>
        <SiteLinks />
        <a href={to('/graphiql')}>API</a>
        {mayWatch && <a href={to('/machine-room')}>{t('Machine room')}</a>}
      </footer>
    </aside>
  );
}
