import { computed } from '@preact/signals';
import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Query } from '../../components/query.tsx';
import { createPaged } from '../../model/pagination.ts';
import { storeUser } from '../../model/users.ts';
import { viewer } from '../../model/viewer.ts';
import { PagedList } from '../../components/paged-list.tsx';
import { UserRow } from '../../graph/relationships/user-row.tsx';
import { Empty } from '../../components/empty.tsx';
import { MemberButton, NewList, setMember } from './editing.tsx';
import type { User } from '../../model/fragments.generated.ts';
import { followingQuery } from '../../graph/follows/operations.generated.ts';
import { listsWithUserQuery, listMembersQuery } from './operations.generated.ts';

export function Members({ id }: { readonly id: string }) {
  const [list] = useState(() => candidatesOf(id));
  const show = (person: Candidate) => {
    // Rows that scroll far away are made anew.
    const change = (wanted: boolean) => setMember(id, person.handle, wanted).then(() => (person.isMember = wanted));
    return (
      <UserRow
        key={person.id}
        handle={person.handle}
        actions={<MemberButton name={person.name} isOn={person.isMember} change={change} />}
      />
    );
  };
  const empty = <Empty title={t('common.empty')} text={t('lists.followedOnly')} />;
  return <PagedList label={t('common.people')} list={list} keyOf={({ handle }) => handle} show={show} empty={empty} />;
}

type Candidate = User & { isMember: boolean };

/** First all members, then the others whom the viewer follows. */
function candidatesOf(id: string) {
  const candidate = (user: User, isMember: boolean): Candidate => ({ ...storeUser(user), isMember });
  const inside = createPaged(listMembersQuery, { id }, ({ node }) => candidate(node, true));
  const followed = createPaged(followingQuery, { handle: viewer.peek()!.handle }, ({ node }) => candidate(node, false));
  const current = computed(() => (inside.state.value === 'end' ? followed : inside));
  const pages = computed(() => {
    const shown = new Set(inside.pages.value.flat().map(({ handle }) => handle));
    return [...inside.pages.value, ...followed.pages.value.map((page) => page.filter(({ handle }) => !shown.has(handle)))];
  });
  return { pages, state: computed(() => current.value.state.value), more: () => current.peek().more() };
}

/** From a profile: in which lists that person is. */
export function ListsDialog({ handle, onClose }: { readonly handle: string; readonly onClose: () => void }) {
  return (
    <Dialog title={t('lists.memberships', { handle })} onClose={onClose}>
      <Query query={listsWithUserQuery} variables={{ handle }}>
        {({ lists, having }, reload) => (
          <>
            <ul class="chosen-rows">
              {lists.map(({ id, title }) => (
                <li key={id}>
                  <bdi>{title}</bdi>
                  <MemberButton
                    name={title}
                    isOn={having.some((list) => list.id === id)}
                    change={(wanted) => setMember(id, handle, wanted)}
                  />
                </li>
              ))}
            </ul>
            <NewList onMade={(id) => setMember(id, handle, true).finally(reload)} />
          </>
        )}
      </Query>
    </Dialog>
  );
}
