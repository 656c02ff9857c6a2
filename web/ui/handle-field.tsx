import { useId } from 'preact/hooks';
import { t } from '../base/texts.ts';

interface HandleFieldProps {
  readonly hint?: string;
  readonly defaultValue?: string;
  readonly autocomplete?: string;
  readonly autofocus?: boolean;
}

export function HandleField({ hint, ...input }: HandleFieldProps) {
  const id = useId();
  return (
    <label class="field">
      <span>{t('login.username')}</span>
      <input
        class="input"
        name="handle"
        dir="ltr"
        autocapitalize="none"
        spellcheck={false}
        required
        aria-describedby={hint && id}
        {...input}
      />
      {hint && <small id={id}>{hint}</small>}
    </label>
  );
}
