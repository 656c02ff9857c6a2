import { useEffect, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { Query, type Reload } from '../../components/query.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import {
  addExistingMembersMutation,
  defaultChannelQuery,
  setDefaultChannelMutation,
  type DefaultChannelQuery,
} from './operations.generated.ts';
import './default-channels.css';

const pollMs = 1_000;

interface DialogProps {
  readonly id: string;
  /** Called when the dialog closes, because the channel may have more members by then. */
  readonly onChange: Reload;
  readonly onClose: () => void;
}

/** For staff. */
export function DefaultChannelDialog({ id, onChange, onClose }: DialogProps) {
  const close = () => {
    onClose();
    void onChange();
  };
  return (
    <Dialog title={t('defaultChannels.title')} onClose={close}>
      <Query query={defaultChannelQuery} variables={{ id }}>
        {({ channel }, reload) => channel && <Settings {...channel} id={id} reload={reload} />}
      </Query>
    </Dialog>
  );
}

type SettingsProps = NonNullable<DefaultChannelQuery['channel']> & { readonly id: string; readonly reload: Reload };

function Settings({ id, isDefault, enrollment, reload }: SettingsProps) {
  const [saving, setSaving] = useState<boolean>();
  const [problem, setProblem] = useState('');
  const isRunning = enrollment?.isFinished === false;
  useEffect(() => {
    const timer = isRunning ? setInterval(() => void reload(), pollMs) : undefined;
    return () => clearInterval(timer);
  }, [isRunning]);
  const save = async (isOn: boolean) => {
    setSaving(isOn);
    setProblem('');
    await mutateOnce(setDefaultChannelMutation, { input: { id, isDefault: isOn } }).catch(({ message }: Error) => setProblem(message));
    await reload();
    setSaving(undefined);
  };
  const addMembers = () => mutateOnce(addExistingMembersMutation, { input: { id } }).then(reload);
  return (
    <div class="default-channel">
      <label class="check">
        <input type="checkbox" checked={saving ?? isDefault} onChange={(event) => void save(event.currentTarget.checked)} />
        {t('defaultChannels.enable')}
      </label>
      {problem && <p role="alert">{problem}</p>}
      {isDefault && !isRunning && (
        <Form submit={t('defaultChannels.addExisting')} kind="" onSubmit={addMembers}>
          <p>{t('defaultChannels.addExistingHint')}</p>
        </Form>
      )}
      {isRunning && (
        <progress class="progress" aria-label={t('defaultChannels.addExisting')} value={enrollment.processed} max={enrollment.total} />
      )}
      <p role="status">
        {isRunning
          ? t('defaultChannels.adding', { done: enrollment.processed, total: enrollment.total })
          : enrollment && t('defaultChannels.added')}
      </p>
    </div>
  );
}
