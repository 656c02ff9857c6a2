import { t } from '../../../base/texts.ts';
import { viewer } from '../../model/viewer.ts';
import type { Post } from '../../model/fragments.generated.ts';
import { JoinToReply } from '../channels/join-to-reply.tsx';
import { mustJoin } from '../channels/membership.ts';
import { ReplyControlPicker, describeReplyControl } from './audience.tsx';
import { leaveThread, changeThread, participationOf } from './participation.ts';
import { rejoinThreadMutation } from './participation.generated.ts';
import { setReplyControlMutation } from './operations.generated.ts';

/** Shows a thread's reply controls, and a button to leave or rejoin it. */
export function ThreadBar({ post }: { readonly post: Post }) {
  const { id, channel } = post;
  const { whoMayAnswer: rule, viewerMayAnswer, viewerBeganThread, viewerInThread, viewerLeftThread: hasLeft } = participationOf(id) ?? {};
  if (mustJoin(post))
    return (
      <div class="thread-bar">
        <JoinToReply post={post} />
      </div>
    );
  if (!viewer.value && (rule ?? 'EVERYBODY') === 'EVERYBODY') return null;
  return (
    <div class="thread-bar">
      {rule && viewerBeganThread ? (
        <ReplyControlPicker
          rule={rule}
          isInChannel={channel !== null}
          onChange={(whoMayAnswer) => void changeThread(setReplyControlMutation, { id, whoMayAnswer })}
        />
      ) : (
        <span>
          {rule &&
            (rule === 'EVERYBODY' && viewer.value && !viewerMayAnswer
              ? t('threads.limitedByAuthor')
              : describeReplyControl(rule, channel !== null))}
        </span>
      )}
      {(viewerInThread || hasLeft) && (
        <button
          class="button small"
          type="button"
          onClick={() => void (hasLeft ? changeThread(rejoinThreadMutation, { id }) : leaveThread(id))}
        >
          {hasLeft ? t('threads.rejoin') : t('threads.leave')}
        </button>
      )}
    </div>
  );
}
