import { t } from '../../../base/texts.ts';
import { queries } from '../../model/documents.ts';
import { Head } from '../../components/head.tsx';
import { isViewer } from '../../model/viewer.ts';
import { SuspendedAccounts } from '../blocks/suspended.tsx';
import { PeopleList } from './user-list.tsx';

export function PeopleOf({ handle, list }: { readonly handle: string; readonly list: 'followers' | 'following' }) {
  const title = list === 'followers' ? t('Followers of @{handle}', { handle }) : t('Followed by @{handle}', { handle });
  return (
    <>
      <Head title={title} hasBack />
      {isViewer(handle) && <SuspendedAccounts key={list} among={list === 'followers' ? 'FOLLOWERS' : 'FOLLOWING'} />}
      <PeopleList query={queries[list]} variables={{ handle }} label={title} mayRemove={list === 'followers' && isViewer(handle)} />
    </>
  );
}
