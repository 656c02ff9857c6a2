import { useEffect } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { isViewer } from '../../model/viewer.ts';
import { SuspendedAccounts } from '../blocks/suspended.tsx';
import { UserList } from './user-list.tsx';
import { createPaged } from '../../model/pagination.ts';
import { currentHandleQuery, followingQuery, followersQuery } from './operations.generated.ts';
import { storeUser } from '../../model/users.ts';
import { isRemoteHandle } from '../../../../src/text/addresses.ts';
import { replaceHandle } from '../../navigation/router.ts';

export function FollowsPage({ handle, list }: { readonly handle: string; readonly list: 'followers' | 'following' }) {
  const title = list === 'followers' ? t('follows.followersOf', { handle }) : t('follows.followingOf', { handle });
  const create = () => createPaged(list === 'followers' ? followersQuery : followingQuery, { handle }, ({ node }) => storeUser(node));
  useEffect(() => {
    // The list reports a failure.
    execute(currentHandleQuery, { handle }).then(
      ({ user }) => user && replaceHandle(handle, user.handle),
      () => undefined,
    );
  }, [handle]);
  return (
    <>
      <PageHeader title={title} hasBack />
      {isViewer(handle) && <SuspendedAccounts key={list} among={list === 'followers' ? 'FOLLOWERS' : 'FOLLOWING'} />}
      {isRemoteHandle(handle) && <p class="list-end">{t('fediverse.partialList')}</p>}
      <UserList cacheKey={list} create={create} label={title} canRemoveFollowers={list === 'followers' && isViewer(handle)} />
    </>
  );
}
