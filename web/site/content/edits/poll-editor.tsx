import { t } from '../../../base/texts.ts';
import { fullTime } from '../../../ui/time.tsx';
import { DurationOptions } from '../polls/draft.tsx';
import type { EditablePoll } from './fields.ts';

export function PollEditor({ poll, onChange }: { readonly poll: EditablePoll; readonly onChange: (poll: EditablePoll) => void }) {
  const { options, ended, endsAt, seconds } = poll;
  return (
    <div class="poll-draft" role="group" aria-label={t('polls.poll')}>
      {options.map(({ text }, at) => (
        <input
          key={at}
          dir="auto"
          required
          readOnly={ended}
          aria-label={t('polls.option', { number: at + 1 })}
          value={text}
          onInput={(event) => onChange({ ...poll, options: options.with(at, { text: event.currentTarget.value }) })}
        />
      ))}
      {!ended && (
        <select
          class="pill-select"
          aria-label={t('common.duration')}
          value={seconds ?? ''}
          onChange={(event) => onChange({ ...poll, seconds: Number(event.currentTarget.value) || undefined })}
        >
          <option value="">{t('polls.openUntil', { when: fullTime(endsAt) })}</option>
          <DurationOptions />
        </select>
      )}
      <p class="editor-note">
        {ended && t('polls.ended')} {t('edits.pollNote')}
      </p>
    </div>
  );
}
