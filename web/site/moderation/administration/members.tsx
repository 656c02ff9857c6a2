import { useEffect, useMemo, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Empty } from '../../components/empty.tsx';
import { PagedList } from '../../components/paged-list.tsx';
import { Query } from '../../components/query.tsx';
import { casePath } from '../../identity/roles/role.ts';
import { createPaged } from '../../model/pagination.ts';
import { isViewer } from '../../model/viewer.ts';
import { useHistoryState } from '../../navigation/use-history-state.ts';
import { AccountOrigin, UserSummary } from '../evidence/evidence.tsx';
import { MemberFilters, noFilters, type Filters } from './member-filters.tsx';
import { searchMembersQuery, staffHandlesQuery } from './operations.generated.ts';
import './members.css';

const typingPauseMs = 250;

/** The staff's list of accounts. Each leads to its case page, which has the actions. */
export function Members() {
  const [applied, apply] = useHistoryState('filters', noFilters);
  const [entered, enter] = useState(applied);
  useEffect(() => {
    const timer = setTimeout(() => apply(entered), typingPauseMs);
    return () => clearTimeout(timer);
  }, [entered]);
  return (
    <Query query={staffHandlesQuery} forbidden={t('moderation.forbidden')}>
      {({ moderation: { staff } }) => (
        <>
          <MemberFilters filters={entered} staff={staff.map(({ handle }) => handle)} onChange={enter} />
          <p class="mod-meta">{t('directory.manageHint')}</p>
          <Results key={JSON.stringify(applied)} {...applied} />
        </>
      )}
    </Query>
  );
}

/** Back loads the list again, because the viewer may just have changed an account. */
function Results({ text, state, role, days, invitedBy }: Filters) {
  const list = useMemo(() => {
    const joinedAfter = days ? new Date(Date.now() - Number(days) * 86_400_000).toISOString() : null;
    return createPaged(searchMembersQuery, { text, state: state || null, role: role || null, joinedAfter, invitedBy }, ({ node }) => node);
  }, []);
  return (
    <PagedList
      label={t('directory.title')}
      list={list}
      keyOf={({ id }) => id}
      renderItem={(person) => (
        <article key={person.id} class="member-result">
          <a class="card mod-card" href={siteUrl(isViewer(person.handle) ? '/standing' : casePath(person.id))}>
            <UserSummary person={person} />
            <p class="mod-meta">
              <AccountOrigin person={person} />
            </p>
          </a>
        </article>
      )}
      empty={<Empty title={t('directory.noMatches')} />}
    />
  );
}
