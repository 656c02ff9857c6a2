import { locale, t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { draftOf, saveDraft } from '../../model/drafts.ts';
import type { PollInput } from '../../model/operations.generated.ts';
import './polls.css';

const optionsMax = 4;
const graphemesMax = 50;
const graphemes = new Intl.Segmenter();
const secondsPer = { minute: 60, hour: 3_600, day: 86_400 };
const durations = [
  [5, 'minute'],
  [1, 'hour'],
  [6, 'hour'],
  [1, 'day'],
  [3, 'day'],
  [7, 'day'],
] as const;

export function withoutEmptyOptions(poll: PollInput): PollInput {
  return { ...poll, options: poll.options.map((text) => text.trim()).filter(Boolean) };
}

export function isValidPoll(poll: PollInput): boolean {
  const { options } = withoutEmptyOptions(poll);
  return (
    options.length >= 2 &&
    new Set(options).size === options.length &&
    options.every((text) => [...graphemes.segment(text)].length <= graphemesMax)
  );
}

export function PollToggle({ draftKey }: { readonly draftKey: string }) {
  const { poll } = draftOf(draftKey);
  const toggle = () => saveDraft(draftKey, { poll: poll ? undefined : { options: ['', ''], seconds: secondsPer.day } });
  return (
    <button
      class="round-button"
      type="button"
      aria-label={t('polls.poll')}
      title={t('polls.poll')}
      aria-pressed={poll !== undefined}
      onClick={toggle}
    >
      <Icon name="poll" />
    </button>
  );
}

/** The composer's poll fields. Another option field appears when all are filled. */
export function DraftPoll({ draftKey }: { readonly draftKey: string }) {
  const { poll } = draftOf(draftKey);
  if (!poll) return null;
  const change = (part: Partial<PollInput>) => saveDraft(draftKey, { poll: { ...poll, ...part } });
  const options = poll.options.length < optionsMax && poll.options.every(Boolean) ? [...poll.options, ''] : poll.options;
  const checkbox = (name: 'multiple' | 'hidesTotals' | 'changeable', text: string) => (
    <label>
      <input type="checkbox" checked={poll[name] ?? false} onChange={() => change({ [name]: !poll[name] })} />
      {text}
    </label>
  );
  return (
    <div class="poll-draft" role="group" aria-label={t('polls.poll')}>
      {options.map((text, index) => {
        const label = t('polls.option', { number: index + 1 });
        return (
          <input
            key={index}
            dir={text ? 'auto' : undefined}
            aria-label={label}
            placeholder={label}
            value={text}
            onInput={(event) => change({ options: options.with(index, event.currentTarget.value) })}
          />
        );
      })}
      <select
        class="pill-select"
        aria-label={t('common.duration')}
        value={poll.seconds}
        onChange={(event) => change({ seconds: Number(event.currentTarget.value) })}
      >
        <DurationOptions />
      </select>
      {checkbox('multiple', t('polls.multiple'))}
      {checkbox('hidesTotals', t('polls.hideResults'))}
      {checkbox('changeable', t('polls.changeable'))}
      {withoutEmptyOptions(poll).options.length >= 2 && !isValidPoll(poll) && (
        <p class="error" role="alert">
          {t('polls.invalid', { options: optionsMax, max: graphemesMax })}
        </p>
      )}
    </div>
  );
}

export function DurationOptions() {
  return (
    <>
      {durations.map(([count, unit]) => (
        <option key={count + unit} value={count * secondsPer[unit]}>
          {count.toLocaleString(locale, { style: 'unit', unit, unitDisplay: 'long' })}
        </option>
      ))}
    </>
  );
}
