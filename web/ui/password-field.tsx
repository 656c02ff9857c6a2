import { useId, useState } from 'preact/hooks';
import { language, t } from '../base/texts.ts';

interface PasswordFieldProps {
  readonly name?: string;
  readonly label?: string;
  /** Marks a new password, which must have the minimum length. */
  readonly isNew?: boolean;
  readonly hint?: string;
}

/** A password input with a button that reveals it. */
export function PasswordField({ name = 'password', label = t('password.title'), isNew = false, hint }: PasswordFieldProps) {
  const [isShown, setShown] = useState(false);
  const toggleLabel = isShown ? t('common.hide') : t('common.show');
  const field = language === 'en' ? label.toLowerCase() : label;
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <span class="password">
        <input
          {...(isShown ? ({ type: 'text' } as const) : ({ type: 'password' } as const))}
          id={id}
          class="input"
          name={name}
          autocomplete={isNew ? 'new-password' : 'current-password'}
          autocapitalize="none"
          spellcheck={false}
          required
          minLength={isNew ? 8 : undefined}
          aria-describedby={hint === undefined ? undefined : `${id}-hint`}
        />
        <button
          type="button"
          aria-label={t(isShown ? 'common.hideField' : 'common.showField', { field })}
          onClick={() => setShown(!isShown)}
        >
          {toggleLabel}
        </button>
      </span>
      {hint && <small id={`${id}-hint`}>{hint}</small>}
    </div>
  );
}
