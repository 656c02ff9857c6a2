import { computed } from '@preact/signals';
import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Query } from '../../components/query.tsx';
import { createPaged } from '../../model/pagination.ts';
import { storeUser, idOfShown } from '../../model/users.ts';
import { viewer } from '../../model/viewer.ts';
import { PagedList } from '../../components/paged-list.tsx';
import { UserRow } from '../../graph/relationships/user-row.tsx';
import { Empty } from '../../components/empty.tsx';
import { MemberButton, NewList, setMember } from './editing.tsx';
import type { User } from '../../model/fragments.generated.ts';
import { followingQuery } from '../../graph/follows/operations.generated.ts';
import { listsWithUserQuery, listMembersQuery } from './operations.generated.ts';

export function Members({ id }: { readonly id: string }) {
  const [list] = useState(() => createCandidateList(id));
  const renderItem = (user: Candidate) => {
    // Store the change on the item, because virtualized rows lose their state.
    const change = (isMember: boolean) => setMember(id, user.handle, isMember).then(() => (user.isMember = isMember));
    return <UserRow key={user.id} handle={user.handle} actions={<MemberButton name={user.name} isOn={user.isMember} change={change} />} />;
  };
  const empty = <Empty title={t('common.empty')} text={t('lists.followedOnly')} />;
  return <PagedList label={t('common.people')} list={list} keyOf={({ handle }) => handle} renderItem={renderItem} empty={empty} />;
}

type Candidate = User & { isMember: boolean };

/** Lists the members first, then the other users that the viewer follows. */
function createCandidateList(id: string) {
  const candidate = (user: User, isMember: boolean): Candidate => ({ ...storeUser(user), isMember });
  const members = createPaged(listMembersQuery, { id }, ({ node }) => candidate(node, true));
  const followed = createPaged(followingQuery, { handle: viewer.peek()!.handle }, ({ node }) => candidate(node, false));
  const current = computed(() => (members.state.value === 'end' ? followed : members));
  const pages = computed(() => {
    const shown = new Set(members.pages.value.flat().map(({ handle }) => handle));
    return [...members.pages.value, ...followed.pages.value.map((page) => page.filter(({ handle }) => !shown.has(handle)))];
  });
  return { pages, state: computed(() => current.value.state.value), more: () => current.peek().more() };
}

/** Lets the viewer add a user to lists from that user's profile. */
export function ListsDialog({ handle, onClose }: { readonly handle: string; readonly onClose: () => void }) {
  return (
    <Dialog title={t('lists.memberships', { handle })} onClose={onClose}>
      <Query query={listsWithUserQuery} variables={{ handle: idOfShown(handle) }}>
        {({ lists, having: memberships }, reload) => (
          <>
            <ul class="list-rows">
              {lists.map(({ id, title }) => (
                <li key={id}>
                  <bdi>{title}</bdi>
                  <MemberButton
                    name={title}
                    isOn={memberships.some((list) => list.id === id)}
                    change={(isMember) => setMember(id, handle, isMember)}
                  />
                </li>
              ))}
            </ul>
            <NewList onCreated={(id) => setMember(id, handle, true).finally(reload)} />
          </>
        )}
      </Query>
    </Dialog>
  );
}
