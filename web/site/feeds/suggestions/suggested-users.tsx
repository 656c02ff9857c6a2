import { rich, t } from '../../../base/texts.ts';
import { useSuggestions } from './suggestions.ts';
import { Names } from '../../components/names.tsx';
import { UserRow } from '../../graph/relationships/user-row.tsx';

export function SuggestedUsers() {
  const suggestions = useSuggestions();
  if (suggestions.length === 0) return null;
  return (
    <section class="suggested-users">
      <h2>{t('follows.suggestions')}</h2>
      {suggestions.map(({ user: { handle }, followedBy }) => (
        <UserRow
          key={handle}
          handle={handle}
          note={followedBy.length > 0 && rich('follows.followedBy', { names: <Names of={followedBy} /> })}
        />
      ))}
    </section>
  );
}
