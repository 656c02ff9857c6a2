import { useState } from 'preact/hooks';
import { languageNames } from '../../src/i18n/text.ts';
import { chosenLanguage, t } from '../base/texts.ts';
import { Dialog } from './dialog.tsx';
import { Icon } from './icon.tsx';
import { reloadIfReachable } from './reload.ts';
import './language-picker.css';

export function LanguagePicker() {
  return (
    <div class="language-picker">
      <div role="group" aria-label={t('settings.language')}>
        {Object.entries({ '': t('settings.browserLanguage'), ...languageNames }).map(([tag, name]) => (
          <button
            key={tag}
            class={`button small${tag === chosenLanguage.value ? ' main' : ''}`}
            type="button"
            lang={tag || undefined}
            aria-pressed={tag === chosenLanguage.value}
            onClick={() => choose(tag)}
          >
            {name}
          </button>
        ))}
      </div>
      <small>{t('settings.translationNote')}</small>
    </div>
  );
}

/** For logged-out visitors. It is an icon, so that it can be found in any language. */
export function LanguageButton() {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button
        class="round-button"
        type="button"
        aria-label={t('settings.language')}
        title={t('settings.language')}
        onClick={() => setOpen(true)}
      >
        <Icon name="globe" />
      </button>
      {isOpen && (
        <Dialog title={t('settings.language')} onClose={() => setOpen(false)}>
          <LanguagePicker />
        </Dialog>
      )}
    </>
  );
}

function choose(tag: string): void {
  chosenLanguage.value = tag;
  void reloadIfReachable();
}
