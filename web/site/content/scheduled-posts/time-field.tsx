import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';

interface TimeFieldProps {
  /** An ISO time, or empty while the field is incomplete. */
  readonly initial: string;
  readonly onChange: (time: string) => void;
}

/** Edits a time in the device's time zone. */
export function TimeField({ initial, onChange }: TimeFieldProps) {
  // Writing a value back would erase a partly typed date.
  const [defaultValue] = useState(() => initial && toLocal(new Date(initial)));
  return (
    <label class="field">
      <span>{t('scheduled.time')}</span>
      <input
        class="input"
        type="datetime-local"
        required
        max="9999-12-31T23:59"
        defaultValue={defaultValue}
        onInput={(event) => onChange(new Date(event.currentTarget.value).toJSON() ?? '')}
      />
      <small>{t('scheduled.zone', { zone: new Intl.DateTimeFormat().resolvedOptions().timeZone })}</small>
    </label>
  );
}

const toLocal = (time: Date): string => new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
