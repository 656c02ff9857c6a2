import { useId } from 'preact/hooks';
import { t } from '../base/texts.ts';

interface HandleFieldProps {
  readonly label?: string;
  readonly hint?: string;
  readonly defaultValue?: string;
  readonly autocomplete?: string;
  readonly autofocus?: boolean;
  readonly onInput?: () => void;
}

export function HandleField({ label = t('login.username'), hint, ...input }: HandleFieldProps) {
  const id = useId();
  return (
    <label class="field">
      <span>{label}</span>
      <input
        class="input"
        name="handle"
        dir="ltr"
        autocapitalize="none"
        autocorrect="off"
        spellcheck={false}
        required
        aria-describedby={hint && id}
        {...input}
      />
      {hint && <small id={id}>{hint}</small>}
    </label>
  );
}
