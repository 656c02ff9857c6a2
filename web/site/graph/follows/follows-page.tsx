import { t } from '../../../base/texts.ts';
import { queries } from '../../model/documents.ts';
import { createPaged } from '../../model/pagination.ts';
import { keepPerson } from '../../model/users.ts';
import type { ListedPerson } from '../../model/types.ts';
import { Head } from '../../components/head.tsx';
import { useKept } from '../../navigation/use-view-cache.ts';
import { PagedList } from '../../components/paged-list.tsx';
import { FollowButton, PersonRow } from '../relationships/user-row.tsx';
import { isViewer } from '../../model/viewer.ts';
import { FollowerMenu } from '../follow-requests/requests.tsx';
import { Empty } from '../../components/empty.tsx';
import { SuspendedAccounts } from '../relationships/suspended.tsx';

interface PersonEdge {
  readonly cursor: string;
  readonly node: ListedPerson;
}

function read({ node }: PersonEdge): ListedPerson {
  keepPerson(node);
  return node;
}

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

interface PeopleListProps {
  readonly query: string;
  readonly variables?: object;
  readonly label: string;
  readonly mayRemove?: boolean;
  readonly empty?: string;
  readonly relation?: 'block' | 'mute';
}

export function PeopleList({ query, variables, label, empty = t('Nobody yet'), relation, mayRemove }: PeopleListProps) {
  const list = useKept(query, () => createPaged<PersonEdge, ListedPerson>(query, variables, read));
  return (
    <PagedList
      label={label}
      list={list}
      keyOf={({ id }) => id}
      show={({ id, handle, bio }) => (
        <PersonRow
          key={id}
          handle={handle}
          bio={bio}
          relation={relation}
          actions={
            mayRemove ? (
              <>
                <FollowerMenu handle={handle} />
                <FollowButton handle={handle} />
              </>
            ) : undefined
          }
        />
      )}
      empty={<Empty title={empty} />}
    />
  );
}
