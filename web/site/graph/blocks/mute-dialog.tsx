import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { say } from '../../../ui/toast.tsx';
import { mutations } from '../../model/documents.ts';
import { mutate } from '../../model/mutate.ts';
import { keepPerson } from '../../model/users.ts';
import type { Person } from '../../model/types.ts';
import { HowLong, secondsOf } from './duration-field.tsx';

export function MuteDialog({ handle, onClose }: { readonly handle: string; readonly onClose: () => void }) {
  const mute = async (entered: Readonly<Record<string, string>>) => {
    const { user } = await mutate<{ user: Person | null }>(mutations.mute, { handle, seconds: secondsOf(entered) });
    if (user) keepPerson(user);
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
