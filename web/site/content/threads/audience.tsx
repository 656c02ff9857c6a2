import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { draftOf, saveDraft } from '../../model/drafts.ts';
import { isForFollowers } from '../posts/composer/visibility.ts';
import { participationOf } from './participation.ts';
import type { WhoMayAnswer } from './participation.generated.ts';
import './audience.css';
import { isMembersOnly } from '../../../base/site.ts';

const choices: Readonly<Record<WhoMayAnswer, string>> = {
  get EVERYBODY() {
    return isMembersOnly.value ? t('channels.membersCanReply') : t('threads.allowEveryone');
  },
  FOLLOWED: t('threads.allowFollowed'),
  MENTIONED: t('threads.allowMentioned'),
  NOBODY: t('threads.allowNobody'),
};

const channelChoices: typeof choices = {
  EVERYBODY: t('channelReplies.everyone'),
  FOLLOWED: t('channelReplies.allowFollowed'),
  MENTIONED: t('channelReplies.allowMentioned'),
  NOBODY: choices.NOBODY,
};

const labels: typeof choices = {
  get EVERYBODY() {
    return choices.EVERYBODY;
  },
  FOLLOWED: t('threads.onlyFollowed'),
  MENTIONED: t('threads.onlyMentioned'),
  NOBODY: t('threads.closed'),
};

const channelLabels: typeof choices = {
  EVERYBODY: channelChoices.EVERYBODY,
  FOLLOWED: t('channelReplies.onlyFollowed'),
  MENTIONED: t('channelReplies.onlyMentioned'),
  NOBODY: labels.NOBODY,
};

/** Describes a reply control to users other than the thread's author. */
export const describeReplyControl = (rule: WhoMayAnswer, isInChannel: boolean): string => (isInChannel ? channelLabels : labels)[rule];

interface PickerProps {
  readonly rule: WhoMayAnswer;
  readonly isInChannel: boolean;
  readonly onChange: (rule: WhoMayAnswer) => void;
}

export function ReplyControlPicker({ rule, isInChannel, onChange }: PickerProps) {
  return (
    <select
      class="pill-select"
      aria-label={t('threads.whoCanReply')}
      value={rule}
      onChange={(event) => onChange(event.currentTarget.value as WhoMayAnswer)}
    >
      {Object.entries(isInChannel ? channelChoices : choices).map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
}

/** Lists the other participants that a reply to the post `to` will notify, and lets the author remove them. In a channel, they choose for themselves. */
export function Addressees({ to, draftKey }: { readonly to: string; readonly draftKey: string }) {
  const others = participationOf(to)?.othersInTalk ?? [];
  const { without = [] } = draftOf(draftKey);
  if (others.length === 0) return null;
  const toggle = (id: string) =>
    saveDraft(draftKey, { without: without.includes(id) ? without.filter((each) => each !== id) : [...without, id] });
  return (
    <div class="addressees" role="group" aria-label={t('threads.alsoReplyingTo')}>
      <span aria-hidden="true">{t('threads.alsoReplyingTo')}</span>
      {others.map(({ id, handle }) => (
        <button key={id} type="button" translate={false} aria-pressed={!without.includes(id)} onClick={() => toggle(id)}>
          <bdi>@{handle}</bdi>
          {!without.includes(id) && <Icon name="close" />}
        </button>
      ))}
      <span>
        {!draftOf(draftKey).channel && isForFollowers(draftKey) && `${t('posts.followersOnly')} · `}
        {t('threads.addOthers')}
      </span>
    </div>
  );
}
