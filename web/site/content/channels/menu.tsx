import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { HandleField } from '../../../ui/handle-field.tsx';
import { Menu, type MenuItem } from '../../../ui/menu.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { copyToClipboard } from '../../components/clipboard.ts';
import { role } from '../../identity/roles/role.ts';
import { navigate } from '../../navigation/router.ts';
import { ConfirmationDialog, type Confirmation } from './confirmation.tsx';
import { EditDialog } from './editor.tsx';
import { enteredHandle, membersPath } from './members.tsx';
import { isMember } from './membership.ts';
import { deleteChannelMutation, leaveChannelMutation, setChannelRoleMutation, suspendChannelMutation } from './operations.generated.ts';
import { canRead, showError, type ChannelProps } from './state.ts';

/** The menu on a channel's page, with the dialogs that it opens. */
export function ChannelMenu(props: ChannelProps) {
  const { channel, change } = props;
  const { id, name, access, status, viewerRole, hasManager } = channel;
  const [dialog, setDialog] = useState<'edit' | 'appoint' | Confirmation>();
  const close = () => setDialog(undefined);
  const isActive = status === 'ACTIVE';
  const isManaging = isActive && viewerRole === 'MANAGER';
  const showOverview = () => navigate('/channels', { replace: true });
  const confirmed = (icon: MenuItem['icon'], title: string, text: string, run: Confirmation['run']): MenuItem => ({
    icon,
    text: title,
    isDanger: true,
    run: () => setDialog({ title, text, submit: title, run }),
  });
  const leave = () => change(leaveChannelMutation, { id }).then((result) => result.channel ?? showOverview());
  const suspend = (suspended: boolean) => change(suspendChannelMutation, { id, suspended });
  const appoint = async (entered: FormValues) => {
    await change(setChannelRoleMutation, { id, user: enteredHandle(entered), role: 'MANAGER' });
    close();
    showToast(t('common.saved'));
  };
  const items = (): MenuItem[] => {
    const url = new URL(siteUrl(`/channels/${id}`), location.origin).href;
    const all: (MenuItem | false)[] = [
      { icon: 'link', text: t('common.copyLink'), run: () => void copyToClipboard(url) },
      canRead(channel) && { icon: 'person', text: t('directory.title'), run: () => navigate(membersPath(id)) },
      isManaging && { icon: 'feather', text: t('channels.edit'), run: () => setDialog('edit') },
      isMember(channel) &&
        confirmed('leave', t('channels.leave'), access === 'OPEN' ? t('channels.leaveOpenHint') : t('channels.leavePrivateHint'), leave),
      isManaging &&
        confirmed('trash', t('channels.delete'), t('channels.deleteHint'), () => change(deleteChannelMutation, { id }).then(showOverview)),
    ];
    const forStaff: (MenuItem | false)[] = [
      isActive && !hasManager && { icon: 'person', text: t('channels.appoint'), run: () => setDialog('appoint') },
      isActive
        ? confirmed('warning', t('channels.suspend'), t('channels.suspendHint'), () => suspend(true))
        : { icon: 'check', text: t('decisions.liftSuspension'), run: () => void suspend(false).catch(showError) },
    ];
    return [...all, ...(role.peek() ? forStaff : [])].filter((item) => item !== false);
  };
  return (
    <>
      <Menu label={t('common.moreOptions', { name })} items={items} />
      {dialog === 'edit' && <EditDialog {...props} onClose={close} />}
      {dialog === 'appoint' && (
        <Dialog title={t('channels.appoint')} onClose={close}>
          <Form submit={t('channels.makeManager')} onSubmit={appoint}>
            <HandleField hint={t('channels.appointHint')} autocomplete="off" />
          </Form>
        </Dialog>
      )}
      {typeof dialog === 'object' && <ConfirmationDialog {...dialog} onClose={close} />}
    </>
  );
}
