import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { cachedUser, storeUser, idOfShown } from '../../model/users.ts';
import { DurationField, parseDurationField } from './duration-field.tsx';
import { muteMutation } from '../relationships/operations.generated.ts';

export function MuteDialog({ handle, onClose }: { readonly handle: string; readonly onClose: () => void }) {
  const mute = async (entered: FormValues) => {
    const { user } = await mutate(muteMutation, { handle: idOfShown(handle), seconds: parseDurationField(entered) });
    const known = cachedUser(handle).peek();
    if (known) storeUser({ ...known, ...user });
    onClose();
    showToast(t('mutes.done', { handle }));
  };
  return (
    <Dialog title={t('mutes.muteUser', { handle })} onClose={onClose}>
      <Form submit={t('mutes.mute')} onSubmit={mute}>
        <DurationField defaultUnit="day" />
      </Form>
    </Dialog>
  );
}
