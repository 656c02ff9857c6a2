import { locale, t } from '../../../base/texts.ts';
import type { FormValues } from '../../../ui/form.tsx';

const seconds = { hour: 3_600, day: 86_400, week: 7 * 86_400, month: 30 * 86_400 };

/**
 * A form field whose value is read by `parseDurationField`. `current` describes an existing expiry, which is then offered as the value
 * `keep`.
 */
export function DurationField({
  defaultUnit,
  current,
}: {
  readonly defaultUnit?: keyof typeof seconds;
  readonly current?: string | undefined;
}) {
  return (
    <label class="field">
      <span>{t('common.duration')}</span>
      <select class="input" name="seconds">
        {current && <option value="keep">{current}</option>}
        <option value="">{t('mutes.forever')}</option>
        {Object.entries(seconds).map(([unit, value]) => (
          <option key={unit} value={value} {...(unit === defaultUnit && { selected: true })}>
            {(1).toLocaleString(locale, { style: 'unit', unit, unitDisplay: 'long' })}
          </option>
        ))}
      </select>
    </label>
  );
}

export const parseDurationField = (entered: FormValues): number | null => Number(entered['seconds']) || null;
