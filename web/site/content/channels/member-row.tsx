import type { Signal } from '@preact/signals';
import { useRef, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Menu, type MenuItem } from '../../../ui/menu.tsx';
import { UserRow } from '../../graph/relationships/user-row.tsx';
import type { ListedUser } from '../../model/fragments.generated.ts';
import { isViewer } from '../../model/viewer.ts';
import { RevokeLinksField, revokeLinksIfChosen } from '../channel-links/revoke-field.tsx';
import { ConfirmationDialog, type Confirmation } from './confirmation.tsx';
import { setChannelRoleMutation, transferChannelMutation, type ChannelRole } from './operations.generated.ts';
import { showError, type ChannelProps } from './state.ts';
import { RoleConsequences } from './role-consequences.tsx';

const roleNames: Partial<Record<ChannelRole, string>> = {
  MANAGER: t('channels.manager'),
  MEMBER: t('channels.member'),
  BANNED: t('channels.isBanned'),
  NONE: t('channels.notMember'),
};

interface MemberRowProps extends ChannelProps {
  readonly user: ListedUser;
  /** The role that the list is about. */
  readonly listedAs: ChannelRole;
  /** The user's role when the list was loaded. */
  readonly role: ChannelRole;
  readonly changedRoles: Signal<Readonly<Record<string, ChannelRole>>>;
}

/** The row stays after a change and shows the new role, so that a double click cannot affect the next user. */
export function MemberRow({ channel, change, user, listedAs, role: loadedRole, changedRoles }: MemberRowProps) {
  const { handle, name } = user;
  const role = changedRoles.value[user.id] ?? loadedRole;
  const [confirmation, setConfirmation] = useState<Confirmation>();
  const actions = useRef<HTMLDivElement>(null);
  const isOwner = user.id === channel.owner?.id;
  const note = isOwner ? t('channels.owner') : role !== listedAs && roleNames[role];
  const mayChange = channel.viewerRole === 'MANAGER' && (role !== 'MANAGER' || channel.viewerIsOwner || isViewer(handle));
  if (!mayChange) return <UserRow handle={handle} note={note} />;

  const setRole = async (next: ChannelRole) => {
    await change(setChannelRoleMutation, { id: channel.id, user: user.id, role: next });
    actions.current?.focus();
    changedRoles.value = { ...changedRoles.peek(), [user.id]: next };
  };
  const button = (action: string, next: ChannelRole, kind = '') => (
    <button
      type="button"
      class={`button small ${kind}`}
      aria-label={t('common.actionOn', { action, name })}
      onClick={() => void setRole(next).catch(showError)}
    >
      {action}
    </button>
  );
  const consequences = role === 'MANAGER' && <RoleConsequences channelId={channel.id} handle={handle} isOwner={isOwner} />;
  const item = (icon: MenuItem['icon'], submit: string, next: ChannelRole, title: string, text: string): MenuItem => ({
    icon,
    text: submit,
    isDanger: next === 'NONE',
    run: () => setConfirmation({ title, text, submit, fields: consequences, run: () => setRole(next) }),
  });
  const items: MenuItem[] = [];
  if (role === 'MEMBER')
    items.push(item('up', t('channels.makeManager'), 'MANAGER', t('channels.confirmManager', { handle }), t('channels.managerHint')));
  if (role === 'MANAGER' && channel.viewerIsOwner && !isOwner)
    items.push({
      icon: 'up',
      text: t('channels.makeOwner'),
      run: () =>
        setConfirmation({
          title: t('channels.confirmOwner', { handle }),
          text: t('channels.ownerHint'),
          submit: t('channels.makeOwner'),
          run: () => change(transferChannelMutation, { id: channel.id, user: user.id }),
        }),
    });
  if (role === 'MANAGER')
    items.push(item('down', t('channels.unmakeManager'), 'MEMBER', t('channels.confirmUnmake', { handle }), t('channels.unmakeHint')));
  if (!isViewer(handle) && (role === 'MEMBER' || role === 'MANAGER'))
    items.push(
      item(
        'leave',
        t('channels.removeMember'),
        'NONE',
        t('channels.confirmRemove', { handle }),
        channel.access === 'OPEN' ? t('channels.removeOpenHint') : t('channels.removePrivateHint'),
      ),
    );
  if (!isViewer(handle) && role !== 'BANNED')
    items.push({
      icon: 'block',
      text: t('channels.ban'),
      isDanger: true,
      run: () =>
        setConfirmation({
          title: t('channels.confirmBan', { handle }),
          text: t('channels.banHint'),
          submit: t('channels.ban'),
          fields: (
            <>
              {consequences}
              <RevokeLinksField channelId={channel.id} />
            </>
          ),
          run: (entered) => setRole('BANNED').then(() => revokeLinksIfChosen(channel.id, entered)),
        }),
    });
  return (
    <>
      <UserRow
        handle={handle}
        bio={listedAs === 'REQUESTED' ? user.bio : ''}
        note={<span role="status">{note}</span>}
        actions={
          <div class="channel-member-actions" ref={actions} tabIndex={-1}>
            {role === 'REQUESTED' && button(t('registration.approve'), 'MEMBER', 'main')}
            {role === 'REQUESTED' && button(t('common.decline'), 'NONE')}
            {role === 'INVITED' && button(t('channels.withdrawInvitation'), 'NONE')}
            {role === 'BANNED' && button(t('channels.unban'), 'NONE')}
            {items.length > 0 && <Menu label={t('common.moreOptions', { name })} items={() => items} />}
          </div>
        }
      />
      {confirmation && <ConfirmationDialog {...confirmation} onClose={() => setConfirmation(undefined)} />}
    </>
  );
}
