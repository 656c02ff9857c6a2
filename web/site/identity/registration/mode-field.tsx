import { t } from '../../../base/texts.ts';
import { registrationModeTexts } from '../../instance/about/registration-modes.ts';
import type { Joining } from './operations.generated.ts';
import './registration.css';

export const modeNames: Readonly<Record<Joining, string>> = {
  OPEN: t('registration.open'),
  INVITED: t('registration.byInvitation'),
  APPROVAL: t('registration.byApproval'),
  CLOSED: t('registration.closed'),
};

export function ModeField({ chosen, choose }: { readonly chosen: Joining; readonly choose: (mode: Joining) => void }) {
  return (
    <div class="registration-modes" role="radiogroup" aria-label={t('registration.mode')}>
      {(Object.keys(modeNames) as Joining[]).map((each) => (
        <label key={each}>
          <input type="radio" name="way" checked={each === chosen} onChange={() => choose(each)} />
          <b>{modeNames[each]}</b>
          <small>{registrationModeTexts[each]}</small>
        </label>
      ))}
    </div>
  );
}
