import { t } from '../../../base/texts.ts';
import { createPaged } from '../../model/pagination.ts';
import { keepPerson } from '../../model/users.ts';
import type { ListedPerson } from '../../model/types.ts';
import { useKept } from '../../navigation/use-view-cache.ts';
import { PagedList } from '../../components/paged-list.tsx';
import { FollowButton, PersonRow } from '../relationships/user-row.tsx';
import { FollowerMenu } from '../follow-requests/followers.tsx';
import { Empty } from '../../components/empty.tsx';

interface PersonEdge {
  readonly cursor: string;
  readonly node: ListedPerson;
}

function read({ node }: PersonEdge): ListedPerson {
  keepPerson(node);
  return node;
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
