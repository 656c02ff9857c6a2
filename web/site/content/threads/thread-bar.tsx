import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { viewer } from '../../model/viewer.ts';
import type { Post } from '../../model/fragments.generated.ts';
import { JoinToReply } from '../channels/join-to-reply.tsx';
import { mustJoin } from '../channels/membership.ts';
import { ReplyControlPicker, describeReplyControl } from './audience.tsx';
import { leaveThread, changeThread, participationOf } from './participation.ts';
import { rejoinThreadMutation } from './participation.generated.ts';
import { lockThreadMutation, setReplyControlMutation } from './operations.generated.ts';

/** Shows who can reply in a thread, and the buttons to lock, leave or rejoin it. */
export function ThreadBar({ post }: { readonly post: Post }) {
  const { id } = post;
  const {
    whoMayAnswer = 'EVERYBODY',
    threadLocked,
    viewerCanLockThread,
    viewerInThread,
    viewerLeftThread: hasLeft,
  } = participationOf(id) ?? {};
  if (!viewer.value && !mustJoin(post) && !threadLocked && whoMayAnswer === 'EVERYBODY') return null;
  return (
    <div class="thread-bar">
      <WhoCanReply post={post} />
      {viewerCanLockThread && (
        <button class="button small" type="button" onClick={() => void changeThread(lockThreadMutation, { id, locked: !threadLocked })}>
          {threadLocked ? t('threads.unlock') : t('threads.lock')}
        </button>
      )}
      {!mustJoin(post) && (viewerInThread || hasLeft) && (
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

function WhoCanReply({ post }: { readonly post: Post }) {
  const { id, channel } = post;
  const { whoMayAnswer: rule, threadLocked, viewerMayAnswer, viewerBeganThread } = participationOf(id) ?? {};
  if (threadLocked)
    return (
      <b class="thread-locked">
        <Icon name="lock" />
        {t('error.threadLocked')}
      </b>
    );
  if (mustJoin(post)) return <JoinToReply post={post} />;
  if (!rule) return null;
  if (viewerBeganThread)
    return (
      <ReplyControlPicker
        rule={rule}
        isInChannel={channel !== null}
        onChange={(whoMayAnswer) => void changeThread(setReplyControlMutation, { id, whoMayAnswer })}
      />
    );
  const isLimited = rule === 'EVERYBODY' && viewer.value && !viewerMayAnswer;
  return <span>{isLimited ? t('threads.limitedByAuthor') : describeReplyControl(rule, channel !== null)}</span>;
}
