import { useRef, useState } from 'preact/hooks';
import type { ApiError } from '../../../base/api.ts';
import { locale, t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { fullTime } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { refreshPost, cachedPost } from '../../model/posts.ts';
import type { Poll } from '../../model/types.ts';
import { viewer } from '../../model/viewer.ts';
import { navigate } from '../../navigation/router.ts';
import { voteMutation } from './operations.generated.ts';
import { EmojiText } from '../../components/emoji-text.tsx';
import './polls.css';

const percent = new Intl.NumberFormat(locale, { style: 'percent' });

/** Shows the options. It shows the results instead after voting, after the poll ends, or on request. */
export function PollCard({ id, poll }: { readonly id: string; readonly poll: Poll }) {
  const [choices, setChoices] = useState<readonly number[]>([]);
  const [isPeeking, setPeeking] = useState(false);
  const [isChanging, setChanging] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const form = useRef<HTMLFormElement>(null);
  const { options, multiple, ended, endsAt, voterCount, viewerChoices } = poll;
  const remote = cachedPost(id).value?.remote;
  const deadline = poll.endless ? t('fediverse.endlessPoll') : t('polls.openUntil', { when: fullTime(endsAt) });
  const canVote = !ended && (viewerChoices.length === 0 || isChanging);
  const areResultsHidden = options[0]!.voteCount === null;
  const isReady = choices.length > 0 && !isBusy && !isPeeking;

  const choose = (at: number) =>
    setChoices(!multiple ? [at] : choices.includes(at) ? choices.filter((each) => each !== at) : [...choices, at]);
  const vote = async (event: Event) => {
    event.preventDefault();
    if (!viewer.peek()) return navigate('/join');
    if (!isReady) return;
    setBusy(true);
    // Move focus, because the button is about to disappear.
    form.current!.focus({ preventScroll: true });
    await import('../edits/changes.ts')
      .then(({ changePost }) => changePost(voteMutation, { id, choices }))
      .catch(({ message }: ApiError) => (showToast(message), refreshPost(id)));
    setBusy(false);
    setChanging(false);
  };
  return (
    // A click in here does not open the post.
    <form class="poll" ref={form} tabIndex={-1} onSubmit={(event) => void vote(event)} onClick={(event) => event.stopPropagation()}>
      <div role="group" aria-label={t('polls.poll')}>
        {options.map(({ text, voteCount }, at) => {
          const share = (voteCount ?? 0) / Math.max(1, voterCount);
          return canVote && !isPeeking ? (
            <label key={at}>
              <input type={multiple ? 'checkbox' : 'radio'} name="choice" checked={choices.includes(at)} onChange={() => choose(at)} />
              <bdi>
                <EmojiText text={text} remote={remote} />
              </bdi>
            </label>
          ) : (
            <p key={at} style={{ '--share': `${share * 100}%` }}>
              <bdi>
                <EmojiText text={text} remote={remote} />
              </bdi>
              {viewerChoices.includes(at) && (
                <span role="img" aria-label={t('polls.yourVote')}>
                  <Icon name="check" />
                </span>
              )}
              {!areResultsHidden && <b>{percent.format(share)}</b>}
            </p>
          );
        })}
      </div>
      {canVote && (
        <button class="button main small" type="submit" aria-disabled={!isReady}>
          {t('polls.vote')}
        </button>
      )}
      {!ended && poll.changeable && viewerChoices.length > 0 && (
        <button class="button small" type="button" onClick={() => (setChoices(viewerChoices), setChanging(!isChanging))}>
          {isChanging ? t('common.cancel') : t('polls.changeVote')}
        </button>
      )}
      {canVote && !isChanging && !areResultsHidden && (
        <button class="button small" type="button" aria-pressed={isPeeking} onClick={() => (setPeeking(!isPeeking), void refreshPost(id))}>
          {t('polls.results')}
        </button>
      )}
      <small>
        {t('polls.voters', { count: voterCount })} · {ended ? t('polls.ended') : deadline}
        {areResultsHidden && ` · ${t('polls.hideResults')}`}
      </small>
      {poll.changedAfterVoting && <small class="poll-changed">{t('polls.changed')}</small>}
    </form>
  );
}
