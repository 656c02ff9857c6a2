import { useEffect } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { draftOf, saveDraft } from '../../model/drafts.ts';
import { isForFollowers } from '../posts/composer/visibility.tsx';
import { loadParticipation, participationOf } from './participation.ts';
import type { WhoMayAnswer } from './participation.generated.ts';
import './audience.css';

const choices: Readonly<Record<WhoMayAnswer, string>> = {
  EVERYBODY: t('Everybody may answer'),
  FOLLOWED: t('Only whom I follow or mention'),
  MENTIONED: t('Only whom I mention'),
  NOBODY: t('Nobody may answer'),
};

/** The same, as others are told. */
export const replyControlLabels: typeof choices = {
  ...choices,
  FOLLOWED: t('Only people whom the first author follows or mentions may answer'),
  MENTIONED: t('Only people whom the first post mentions may answer'),
  NOBODY: t('This thread is closed to answers'),
};

export function ReplyControlPicker({ rule, onChange }: { readonly rule: WhoMayAnswer; readonly onChange: (rule: WhoMayAnswer) => void }) {
  return (
    <select
      class="answer-rule"
      aria-label={t('Who may answer')}
      value={rule}
      onChange={(event) => onChange(event.currentTarget.value as WhoMayAnswer)}
    >
      {Object.entries(choices).map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
}

/** Who else is told of an answer to the post `to`. `about` names the draft. */
export function Addressees({ to, about }: { readonly to: string; readonly about: string }) {
  useEffect(() => void loadParticipation(to), [to]);
  const others = participationOf(to)?.othersInTalk ?? [];
  const { without = [] } = draftOf(about);
  if (others.length === 0) return null;
  const toggle = (id: string) =>
    saveDraft(about, { without: without.includes(id) ? without.filter((each) => each !== id) : [...without, id] });
  return (
    <div class="addressees" role="group" aria-label={t('Also told')}>
      <span aria-hidden="true">{t('Also told')}</span>
      {others.map(({ id, handle }) => (
        <button key={id} type="button" translate={false} aria-pressed={!without.includes(id)} onClick={() => toggle(id)}>
          <bdi>@{handle}</bdi>
          {!without.includes(id) && <Icon name="close" />}
        </button>
      ))}
      <span>
        {isForFollowers(about) && `${t('Followers only')} · `}
        {t('Add others with @')}
      </span>
    </div>
  );
}
