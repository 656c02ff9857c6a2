import { useId } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { isSmallCommunity } from '../../../base/site.ts';
import { mutateOnce } from '../../model/mutate.ts';
import { reportOutcome } from './actions.ts';
import { followEveryoneMutation, setSmallCommunityMutation } from './operations.generated.ts';

interface FieldProps {
  readonly checked: boolean;
  readonly onChange: (on: boolean) => void;
}

/** The checkbox and its explanation, for a form that calls `saveSmallCommunity` itself. */
export function SmallCommunityField({ checked, onChange }: FieldProps) {
  const hintId = useId();
  return (
    <div>
      <label class="check">
        <input type="checkbox" checked={checked} aria-describedby={hintId} onChange={(event) => onChange(event.currentTarget.checked)} />
        {t('community.enable')}
      </label>
      <small id={hintId}>{t('community.enableHint')}</small>
    </div>
  );
}

/** The operator's account is older than the setting, so it does not have the Home that new members get. */
export async function saveSmallCommunity(on: boolean): Promise<void> {
  await mutateOnce(setSmallCommunityMutation, { on });
  if (on) await mutateOnce(followEveryoneMutation);
  isSmallCommunity.value = on;
}

export function SmallCommunitySetting({ isOn, onChange }: { readonly isOn: boolean; readonly onChange: () => void }) {
  return (
    <section>
      <SmallCommunityField checked={isOn} onChange={(on) => reportOutcome(saveSmallCommunity(on), t('common.saved'), onChange)} />
    </section>
  );
}
