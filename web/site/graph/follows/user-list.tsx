import { t } from '../../../base/texts.ts';
import { useViewCache } from '../../navigation/use-view-cache.ts';
import { PagedList } from '../../components/paged-list.tsx';
import { FollowButton, UserRow } from '../relationships/user-row.tsx';
import { FollowerMenu } from '../follow-requests/followers.tsx';
import { Empty } from '../../components/empty.tsx';
import type { ListedUser } from '../../model/fragments.generated.ts';
import type { Paged } from '../../model/pagination.ts';

interface UserListProps {
  /** Identifies the list on its page, so that Back restores it. */
  readonly cacheKey: string;
  readonly create: () => Paged<ListedUser>;
  readonly label: string;
  readonly canRemoveFollowers?: boolean;
  readonly empty?: string;
  readonly relation?: 'block' | 'mute';
}

export function UserList({ cacheKey, create, label, empty = t('common.noUsers'), relation, canRemoveFollowers }: UserListProps) {
  const list = useViewCache(cacheKey, create);
  return (
    <PagedList
      label={label}
      list={list}
      keyOf={({ id }) => id}
      renderItem={({ id, handle, bio }) => (
        <UserRow
          key={id}
          handle={handle}
          bio={bio}
          relation={relation}
          actions={
            canRemoveFollowers ? (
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
