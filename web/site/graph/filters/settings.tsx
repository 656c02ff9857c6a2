import { useEffect, useRef, useState } from 'preact/hooks';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Spinner } from '../../../ui/spinner.tsx';
import { Form } from '../../../ui/form.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { changePreferences, preferences, loadPreferences, type Preferences } from './preferences.ts';
import { Filters } from './filters.tsx';
import { DurationField, parseDurationField } from '../blocks/duration-field.tsx';
import { mutedUntil } from '../blocks/expiry.ts';
import { changePrivacyMutation } from '../../identity/privacy/operations.generated.ts';
import { muteWordMutation, deleteFilterMutation } from './operations.generated.ts';
import './settings.css';

export function FilterSettingsSection() {
  return (
    <section>
      <h2>{t('settings.filtersAndPrivacy')}</h2>
      <FilterSettings />
    </section>
  );
}

/** Shown both in Settings and in a dialog on the notifications page. */
export function FilterSettings() {
  const [problem, setProblem] = useState('');
  useEffect(() => void loadPreferences().catch(({ message }: ApiError) => setProblem(message)), []);
  if (!preferences.value) return problem === '' ? <Spinner /> : <p role="alert">{problem}</p>;
  return (
    <div class="filter-settings">
      <Choice name="strangersApart" label={t('notifications.filter')} hint={t('notifications.filterHint')} />
      <Choice name="notSuggested" label={t('settings.notSuggested')} hint={t('settings.notSuggestedHint')} />
      <Choice name="hidesReadMarks" label={t('settings.noReadReceipts')} hint={t('settings.noReadReceiptsHint')} />
      <MutedWords words={preferences.value.filters.filter(({ isMutedWord }) => isMutedWord)} />
      <Filters filters={preferences.value.filters.filter(({ isMutedWord }) => !isMutedWord)} />
    </div>
  );
}

const showError = ({ message }: ApiError) => showToast(message);

function Choice({ name, label, hint }: { readonly name: keyof Preferences['privacy']; readonly label: string; readonly hint?: string }) {
  const [pending, setPending] = useState<boolean>();
  const choose = async (isOn: boolean) => {
    setPending(isOn);
    await changePreferences(changePrivacyMutation, { [name]: isOn }).catch(showError);
    setPending(undefined);
  };
  return (
    <label class="check">
      <input
        type="checkbox"
        checked={pending ?? preferences.value?.privacy[name]}
        onChange={(event) => void choose(event.currentTarget.checked)}
      />
      <span>
        {label}
        {hint && <small>{hint}</small>}
      </span>
    </label>
  );
}

function MutedWords({ words }: { readonly words: Preferences['filters'] }) {
  const heading = useRef<HTMLHeadingElement>(null);
  const unmute = (id: string) =>
    changePreferences(deleteFilterMutation, { id }).then(() => heading.current?.focus({ preventScroll: true }), showError);
  return (
    <>
      <h3 ref={heading} tabIndex={-1}>
        {t('filters.mutedWords')}
      </h3>
      <small>{t('filters.mutedWordsHint')}</small>
      <Form
        submit={t('mutes.mute')}
        kind=""
        onSubmit={(entered) => changePreferences(muteWordMutation, { word: entered['word'] ?? '', seconds: parseDurationField(entered) })}
      >
        <div class="muted-word-fields">
          <label class="field">
            <span>{t('filters.wordOrPhrase')}</span>
            <input class="input" name="word" dir="auto" autocomplete="off" autocapitalize="none" required />
          </label>
          <DurationField />
        </div>
      </Form>
      <ul aria-live="polite">
        {words.map(({ id, title: word, expiresAt: until }) => (
          <li key={id}>
            <span>
              <bdi translate={false}>{word}</bdi>
              <small>{until === null ? t('mutes.forever') : mutedUntil(until)}</small>
            </span>
            <button
              class="round-button"
              type="button"
              aria-label={t('common.actionOn', { action: t('mutes.unmute'), name: word })}
              onClick={() => void unmute(id)}
            >
              <Icon name="close" />
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}
