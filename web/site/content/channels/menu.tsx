import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Menu, type MenuItem } from '../../../ui/menu.tsx';
import { copyToClipboard } from '../../components/clipboard.ts';
import { channelCasePath, role } from '../../identity/roles/role.ts';
import { navigate } from '../../navigation/router.ts';
import { DefaultChannelDialog } from '../default-channels/settings.tsx';
import { ConfirmationDialog, type Confirmation } from './confirmation.tsx';
import { EditDialog } from './editor.tsx';
import { membersPath } from './members.tsx';
import { isMember } from './membership.ts';
import { deleteChannelMutation, leaveChannelMutation } from './operations.generated.ts';
import { useOptionItem } from './options.ts';
import { canRead, type ChannelProps } from './state.ts';
import { viewer } from '../../model/viewer.ts';
import { reportChannel } from './report.tsx';
import { RoleConsequences } from './role-consequences.tsx';

/** The menu on a channel's page, with the dialogs that it opens. */
export function ChannelMenu(props: ChannelProps) {
  const { channel, change } = props;
  const { id, name, access, status, viewerRole, viewerIsOwner } = channel;
  const [dialog, setDialog] = useState<'edit' | 'default' | Confirmation>();
  const close = () => setDialog(undefined);
  const isActive = status === 'ACTIVE';
  const isManaging = isActive && viewerRole === 'MANAGER';
  const options = [useOptionItem('notify', props), useOptionItem('hideFromHome', props)];
  const showOverview = () => navigate('/channels', { replace: true });
  const confirmed = (
    icon: MenuItem['icon'],
    title: string,
    text: string,
    run: Confirmation['run'],
    fields?: Confirmation['fields'],
  ): MenuItem => ({
    icon,
    text: title,
    isDanger: true,
    run: () => setDialog({ title, text, submit: title, fields, run }),
  });
  const leave = () => change(leaveChannelMutation, { id }).then((result) => result.channel ?? showOverview());
  const items = (): MenuItem[] => {
    const url = new URL(siteUrl(`/channels/${id}`), location.origin).href;
    const isStaff = role.peek() !== null;
    const all: (MenuItem | false)[] = [
      ...(isActive && isMember(channel) ? options : []),
      isManaging && { icon: 'people', text: t('channels.invitePeople'), run: () => navigate(membersPath(id, 'INVITED')) },
      { icon: 'link', text: t('common.copyLink'), run: () => void copyToClipboard(url) },
      canRead(channel) && { icon: 'person', text: t('directory.title'), run: () => navigate(membersPath(id)) },
      isManaging && { icon: 'feather', text: t('channels.edit'), run: () => setDialog('edit') },
      isManaging && { icon: 'list', text: t('channelLog.title'), run: () => navigate(`/channels/${id}?log`) },
      isActive && isStaff && access === 'OPEN' && { icon: 'settings', text: t('defaultChannels.open'), run: () => setDialog('default') },
      isMember(channel) &&
        confirmed(
          'leave',
          t('channels.leave'),
          access === 'OPEN' ? t('channels.leaveOpenHint') : t('channels.leavePrivateHint'),
          leave,
          viewerRole === 'MANAGER' && <RoleConsequences channelId={id} handle={viewer.peek()!.handle} isOwner={viewerIsOwner} />,
        ),
      viewer.peek() !== null && !viewerIsOwner && { icon: 'warning', text: t('channelCases.report'), run: () => reportChannel(id) },
      isStaff && { icon: 'warning', text: t('moderation.moderate'), run: () => navigate(channelCasePath(id)) },
      isManaging && viewerIsOwner
        ? confirmed('trash', t('channels.delete'), t('channels.deleteHint'), () => change(deleteChannelMutation, { id }).then(showOverview))
        : isStaff && { icon: 'trash', text: t('channels.delete'), isDanger: true, run: () => navigate(channelCasePath(id, 'DELETE')) },
    ];
    return all.filter((item) => item !== false);
  };
  return (
    <>
      <Menu label={t('common.moreOptions', { name })} items={items} />
      {dialog === 'edit' && <EditDialog {...props} onClose={close} />}
      {dialog === 'default' && <DefaultChannelDialog id={id} onChange={props.reload} onClose={close} />}
      {typeof dialog === 'object' && <ConfirmationDialog {...dialog} onClose={close} />}
    </>
  );
}
