import { rich, t } from '../../../base/texts.ts';
import { site } from '../../../base/site.ts';
import { siteUrl } from '../../../base/urls.ts';
import { useSuggestions } from './suggestions.ts';
import { Names } from '../../components/names.tsx';
import { UserRow } from '../../graph/relationships/user-row.tsx';

export function SuggestedUsers() {
  const suggestions = useSuggestions();
  if (suggestions.length === 0) return null;
  return (
    <section class="suggested-users">
      <h2>{t('follows.suggestions')}</h2>
      {suggestions.map(({ user: { handle }, source, followedBy }) => (
        <UserRow
          key={handle}
          handle={handle}
          note={
            source === 'INVITER'
              ? t('directory.invitedYou')
              : followedBy.length > 0 && rich('follows.followedBy', { names: <Names of={followedBy} /> })
          }
        />
      ))}
      {!site.isBackendOnly && <a href={siteUrl('/members')}>{t('directory.seeAll')}</a>}
    </section>
  );
}
