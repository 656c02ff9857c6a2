import { t } from '../../base/texts.ts';
import { Dialog } from '../../parts/dialog.tsx';
import { Form } from '../../parts/form.tsx';
import { say } from '../../parts/toast.tsx';
import { mutations } from '../data/documents.ts';
import { mutate } from '../data/mutate.ts';
import { keepPerson } from '../data/people.ts';
import type { Person } from '../data/types.ts';
import { HowLong, secondsOf } from './how-long.tsx';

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
