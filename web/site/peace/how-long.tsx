import { locale, t } from '../../base/texts.ts';

const seconds = { hour: 3_600, day: 86_400, week: 7 * 86_400, month: 30 * 86_400 };

/** A field of a form, read by `secondsOf`. */
export function HowLong({ atFirst }: { readonly atFirst?: keyof typeof seconds }) {
  return (
    <label class="field">
      <span>{t('Duration::of a mute')}</span>
      <select class="input" name="seconds">
        <option value="">{t('For good')}</option>
        {Object.entries(seconds).map(([unit, value]) => (
          <option key={unit} value={value} selected={unit === atFirst}>
            {(1).toLocaleString(locale, { style: 'unit', unit, unitDisplay: 'long' })}
          </option>
        ))}
      </select>
    </label>
  );
}

export const secondsOf = (entered: Readonly<Record<string, string>>): number | null => Number(entered['seconds']) || null;
