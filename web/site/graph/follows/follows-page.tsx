import { t } from '../../../base/texts.ts';
import { Head } from '../../components/head.tsx';
import { isViewer } from '../../model/viewer.ts';
import { SuspendedAccounts } from '../blocks/suspended.tsx';
import { PeopleList } from './user-list.tsx';
import { createPaged } from '../../model/pagination.ts';
import { followingQuery, followersQuery } from './operations.generated.ts';
import { keepPerson } from '../../model/users.ts';

export function PeopleOf({ handle, list }: { readonly handle: string; readonly list: 'followers' | 'following' }) {
  const title = list === 'followers' ? t('Followers of @{handle}', { handle }) : t('Followed by @{handle}', { handle });
  const create = () => createPaged(list === 'followers' ? followersQuery : followingQuery, { handle }, ({ node }) => keepPerson(node));
  return (
    <>
      <Head title={title} hasBack />
      {isViewer(handle) && <SuspendedAccounts key={list} among={list === 'followers' ? 'FOLLOWERS' : 'FOLLOWING'} />}
      <PeopleList name={list} create={create} label={title} mayRemove={list === 'followers' && isViewer(handle)} />
    </>
  );
}
