import { useLayoutEffect, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { saveMembersOnly } from '../../instance/members-only/save.ts';
import { reportOutcome } from './actions.ts';
import { MembersOnlyField } from './members-only-field.tsx';

interface MembersOnlySettingsProps {
  readonly isOn: boolean;
  readonly canChange: boolean;
  readonly isRegistrationOpen: boolean;
  readonly onChange: () => void;
}

export function MembersOnlySettings({ isOn, canChange, isRegistrationOpen, onChange }: MembersOnlySettingsProps) {
  const [chosen, choose] = useState(isOn);
  useLayoutEffect(() => choose(isOn), [isOn]);
  const hint = chosen ? t('membersOnly.onHint') : t('membersOnly.offHint');
  return (
    <section>
      <h2>{t('membersOnly.whoCanRead')}</h2>
      {canChange ? <MembersOnlyField value={chosen} onChange={choose} isRegistrationOpen={isRegistrationOpen} /> : <p>{hint}</p>}
      {isOn && !chosen && (
        <p class="registration-note" role="alert">
          {t('membersOnly.disableWarning')}
        </p>
      )}
      {chosen !== isOn && (
        <div class="registration-save">
          <button
            class={`button ${chosen ? 'main' : 'danger'}`}
            type="button"
            onClick={() => reportOutcome(saveMembersOnly(chosen), hint, onChange)}
          >
            {chosen ? t('membersOnly.enable') : t('membersOnly.disable')}
          </button>
        </div>
      )}
    </section>
  );
}
