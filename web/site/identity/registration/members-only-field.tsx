import { site } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import './registration.css';

interface MembersOnlyFieldProps {
  readonly value: boolean;
  readonly onChange: (value: boolean) => void;
  readonly isRegistrationOpen: boolean;
}

/** The choice of who can read the site. The caller saves it with `saveMembersOnly`. */
export function MembersOnlyField({ value, onChange, isRegistrationOpen }: MembersOnlyFieldProps) {
  return (
    <>
      <div class="registration-modes" role="radiogroup" aria-label={t('membersOnly.whoCanRead')}>
        {[true, false].map((isOn) => (
          <label key={String(isOn)}>
            <input type="radio" name="membersOnly" value={String(isOn)} checked={isOn === value} onChange={() => onChange(isOn)} />
            <b>{isOn ? t('membersOnly.on') : t('membersOnly.off')}</b>
            <small>{isOn ? t('membersOnly.onHint') : t('membersOnly.offHint')}</small>
          </label>
        ))}
      </div>
      {value && site.federationHost && <p class="registration-note">{t('peers.pauseWarning')}</p>}
      {value && isRegistrationOpen && (
        <p class="registration-note" role="alert">
          {t('membersOnly.openRegistration')}
        </p>
      )}
    </>
  );
}
