import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { UserList } from '../follows/user-list.tsx';
import { mutedUsersQuery, blockedUsersQuery } from './operations.generated.ts';
import { createPaged } from '../../model/pagination.ts';
import { storeUser } from '../../model/users.ts';

/** The muted or blocked users. The list loads when it is expanded. */
function HiddenUsers({ title, relation }: { readonly title: string; readonly relation: 'block' | 'mute' }) {
  const [isOpen, setOpen] = useState(false);
  const create = () => createPaged(relation === 'block' ? blockedUsersQuery : mutedUsersQuery, {}, ({ node }) => storeUser(node));
  return (
    <details class="disclosure" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && <UserList cacheKey={relation} create={create} label={title} empty={t('blocks.empty')} relation={relation} />}
    </details>
  );
}

export function MutedAndBlocked() {
  return (
    <section>
      <h2>{t('blocks.title')}</h2>
      <HiddenUsers title={t('mutes.muted')} relation="mute" />
      <HiddenUsers title={t('blocks.blocked')} relation="block" />
    </section>
  );
}
