import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { CommunityHeader } from '../../components/community-header.tsx';
import { Empty } from '../../components/empty.tsx';
import { PagedList } from '../../components/paged-list.tsx';
import { UserRow } from '../../graph/relationships/user-row.tsx';
import { RoleBadge } from '../../identity/roles/badge.tsx';
import { role } from '../../identity/roles/role.ts';
import { createPaged } from '../../model/pagination.ts';
import { storeUser } from '../../model/users.ts';
import { useHistoryState } from '../../navigation/use-history-state.ts';
import { useViewCache } from '../../navigation/use-view-cache.ts';
import { directoryQuery, type DirectoryOrder } from './operations.generated.ts';
import './directory.css';

export function DirectoryPage() {
  const [order, setOrder] = useHistoryState<DirectoryOrder>('order', 'ACTIVE');
  const list = useViewCache(`directory ${order}`, () => createPaged(directoryQuery, { order }, ({ node }) => storeUser(node)));
  return (
    <>
      <CommunityHeader />
      <div class="directory-options">
        <select
          class="input"
          aria-label={t('directory.order')}
          value={order}
          onChange={(event) => setOrder(event.currentTarget.value as DirectoryOrder)}
        >
          <option value="ACTIVE">{t('directory.active')}</option>
          <option value="NEW">{t('directory.newest')}</option>
        </select>
        {role.value && (
          <a class="button small" href={siteUrl('/moderation/people')}>
            {t('directory.manage')}
          </a>
        )}
        <a href={siteUrl('/settings/privacy')}>{t('directory.optOut')}</a>
      </div>
      <PagedList
        key={order}
        label={t('directory.title')}
        list={list}
        keyOf={({ id }) => id}
        renderItem={({ id, handle, bio, staffRole }) => (
          <UserRow key={id} handle={handle} bio={bio} note={staffRole && <RoleBadge of={staffRole} />} />
        )}
        empty={<Empty title={t('common.noUsers')} />}
      />
    </>
  );
}
