import { useId, useState } from 'preact/hooks';
import { site } from '../base/site.ts';
import { language, t } from '../base/texts.ts';
import { isGuessable } from './guessable-password.ts';

interface PasswordFieldProps {
  readonly name?: string;
  readonly label?: string;
  /** Marks a new password, which must have the minimum length and must not be obvious. */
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
          onInput={isNew ? (event) => refuseGuessable(event.currentTarget) : undefined}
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

function refuseGuessable(input: HTMLInputElement): void {
  const username = input.form?.querySelector<HTMLInputElement>('[autocomplete=username]')?.value ?? '';
  const isRefused = input.value.length >= input.minLength && isGuessable(input.value, [username, site.name]);
  input.setCustomValidity(isRefused ? t('password.guessable') : '');
}
