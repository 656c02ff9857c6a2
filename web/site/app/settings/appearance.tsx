import { t } from '../../../base/texts.ts';
import { LanguagePicker } from '../../../ui/language-picker.tsx';
import { useAddresses } from '../../identity/email/settings.tsx';
import { hasShortcuts, shortcuts } from '../shortcuts.ts';
import { theme } from '../theme.ts';

const themes = { auto: t('settings.systemTheme'), light: t('settings.lightTheme'), dark: t('settings.darkTheme') } as const;

export function Appearance() {
  return (
    <section>
      <h2>{t('settings.appearance')}</h2>
      <div class="choice" role="group" aria-label={t('settings.appearance')}>
        {Object.entries(themes).map(([name, text]) => (
          <button key={name} type="button" aria-pressed={theme.value === name} onClick={() => (theme.value = name as keyof typeof themes)}>
            {text}
          </button>
        ))}
      </div>
    </section>
  );
}

export function Shortcuts() {
  return (
    <section>
      <h2>{t('shortcuts.title')}</h2>
      <label class="check">
        <input type="checkbox" checked={hasShortcuts.value} onChange={(event) => (hasShortcuts.value = event.currentTarget.checked)} />
        {t('shortcuts.enable')}
      </label>
      {hasShortcuts.value && (
        <dl class="keys">
          {shortcuts.map(([key, label]) => (
            <div key={key}>
              <dt>
                <kbd>{key}</kbd>
              </dt>
              <dd>{label}</dd>
            </div>
          ))}
        </dl>
      )}
    </section>
  );
}

export function Language() {
  // Makes emails follow the language that is chosen here.
  useAddresses();
  return (
    <section>
      <h2>{t('settings.language')}</h2>
      <LanguagePicker />
    </section>
  );
}
