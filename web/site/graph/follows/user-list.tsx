import { t } from '../../../base/texts.ts';
import { useKept } from '../../navigation/use-view-cache.ts';
import { PagedList } from '../../components/paged-list.tsx';
import { FollowButton, PersonRow } from '../relationships/user-row.tsx';
import { FollowerMenu } from '../follow-requests/followers.tsx';
import { Empty } from '../../components/empty.tsx';
import type { ListedPerson } from '../../model/fragments.generated.ts';
import type { Paged } from '../../model/pagination.ts';

interface PeopleListProps {
  /** Identifies the list on its page, so that Back restores it. */
  readonly name: string;
  readonly create: () => Paged<ListedPerson>;
  readonly label: string;
  readonly mayRemove?: boolean;
  readonly empty?: string;
  readonly relation?: 'block' | 'mute';
}

export function PeopleList({ name, create, label, empty = t('Nobody yet'), relation, mayRemove }: PeopleListProps) {
  const list = useKept(name, create);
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
