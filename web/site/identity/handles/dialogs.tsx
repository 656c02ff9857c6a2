import { normalizeHandle } from '../../../../src/text/handles.ts';
import { rich, t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { HandleField } from '../../../ui/handle-field.tsx';
import { showToast } from '../../../ui/toast.tsx';
import type { Reload } from '../../components/query.tsx';
import { UserHandle } from '../../components/user-handle.tsx';
import { mutate, mutateOnce } from '../../model/mutate.ts';
import { changeViewer, viewer } from '../../model/viewer.ts';
import { isolatedHandle } from './isolated-handle.ts';
import { changeHandleMutation, forgetHandleMutation, type HandleStatusQuery } from './operations.generated.ts';

export type HandleStatus = HandleStatusQuery['status'];

interface DialogProps {
  /** The former handle that the dialog is about. Empty for a new one. */
  readonly handle: string;
  readonly status: HandleStatus;
  readonly reload: Reload;
  readonly onClose: () => void;
}

export function ChangeDialog({ handle: suggested, status: { changesLeft, isFederated }, onClose }: DialogProps) {
  const current = viewer.value?.handle ?? '';
  const change = async ({ handle = '' }: FormValues) => {
    if (normalizeHandle(handle) === current) throw new Error(t('handles.unchanged'));
    const { user } = await mutate(changeHandleMutation, { handle });
    onClose();
    // This renders the page afresh, which also loads the new status.
    changeViewer(user);
    if (user) showToast(t('handles.changed', { name: isolatedHandle(user.handle) }));
  };
  return (
    <Dialog title={t('handles.change')} onClose={onClose}>
      <Form submit={t('handles.change')} onSubmit={change}>
        <HandleField label={t('handles.new')} hint={t('signUp.usernameHint')} defaultValue={suggested} autocomplete="off" />
        <ul class="handle-effects">
          <li>{t('handles.keepsAccount')}</li>
          <li>{rich('handles.keepsLinks', { name: <UserHandle handle={current} /> })}</li>
          {isFederated && <li>{t('handles.otherServers')}</li>}
          {changesLeft !== null && <li>{t('handles.changesLeft', { count: changesLeft })}</li>}
        </ul>
      </Form>
    </Dialog>
  );
}

export function ForgetDialog({ handle, status: { isFederated, permanentHandle }, reload, onClose }: DialogProps) {
  const name = isolatedHandle(handle);
  const forget = async () => {
    await mutateOnce(forgetHandleMutation, { input: { handle } });
    await reload();
    onClose();
    showToast(t('handles.forgotten', { name }));
  };
  return (
    <Dialog title={t('handles.confirmForget', { name })} onClose={onClose}>
      <Form submit={t('handles.forget')} kind="danger" onSubmit={forget}>
        <p>{t('handles.forgetEffect')}</p>
        <ul class="handle-effects">
          <li>{t('handles.forgetTexts')}</li>
          <li>{t('handles.forgetModerators')}</li>
          {isFederated && <li>{t('handles.otherServers')}</li>}
          {permanentHandle === handle && <li>{t('handles.forgetPermanent')}</li>}
        </ul>
      </Form>
    </Dialog>
  );
}
