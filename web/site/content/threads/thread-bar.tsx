import { t } from '../../../base/texts.ts';
import { viewer } from '../../model/viewer.ts';
import { RuleChoice, ruleSays } from './audience.tsx';
import { leaveThread, changeTalk, talkOf } from './participation.ts';
import { rejoinThreadMutation } from './participation.generated.ts';
import { setReplyControlMutation } from './operations.generated.ts';

/** Who may answer in the thread of a post, and whether the viewer hears of it. */
export function ThreadBar({ id }: { readonly id: string }) {
  const { whoMayAnswer: rule, viewerBeganThread, viewerInThread, viewerLeftThread: hasLeft } = talkOf(id) ?? {};
  if (!viewer.value && (rule ?? 'EVERYBODY') === 'EVERYBODY') return null;
  return (
    <div class="thread-bar">
      {rule && viewerBeganThread ? (
        <RuleChoice rule={rule} onChange={(whoMayAnswer) => void changeTalk(setReplyControlMutation, { id, whoMayAnswer })} />
      ) : (
        <span>{rule && ruleSays[rule]}</span>
      )}
      {(viewerInThread || hasLeft) && (
        <button
          class="button small"
          type="button"
          onClick={() => void (hasLeft ? changeTalk(rejoinThreadMutation, { id }) : leaveThread(id))}
        >
          {hasLeft ? t('Rejoin thread') : t('Leave thread')}
        </button>
      )}
    </div>
  );
}
