import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { say } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { personOf, keepPerson } from '../../model/users.ts';
import { HowLong, secondsOf } from './duration-field.tsx';
import type { FormValues } from '../../../ui/form.tsx';
import { muteMutation } from '../relationships/operations.generated.ts';

export function MuteDialog({ handle, onClose }: { readonly handle: string; readonly onClose: () => void }) {
  const mute = async (entered: FormValues) => {
    const { user } = await mutate(muteMutation, { handle, seconds: secondsOf(entered) });
    const known = personOf(handle).peek();
    if (known) keepPerson({ ...known, ...user });
    onClose();
    say(t('@{handle} is muted, and is not told.', { handle }));
  };
  return (
    <Dialog title={t('Mute @{handle}', { handle })} onClose={onClose}>
      <Form submit={t('Mute')} onSubmit={mute}>
        <HowLong atFirst="day" />
      </Form>
    </Dialog>
  );
}
