import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { viewer } from '../../model/viewer.ts';
import type { Post } from '../../model/fragments.generated.ts';
import { JoinToReply } from '../channels/join-to-reply.tsx';
import { mustJoin } from '../channels/membership.ts';
import type { WatchedThread } from './activity.ts';
import { ReplyControlPicker, describeReplyControl } from './audience.tsx';
import { FollowThreadButton } from './follow-button.tsx';
import { leaveThread, changeThread, loadParticipation, participationOf } from './participation.ts';
import { rejoinThreadMutation } from './participation.generated.ts';
import { lockThreadMutation, setReplyControlMutation } from './operations.generated.ts';

/**
 * Shows who can reply in a thread, and the buttons to lock, follow or mute it. Muting is the step after unfollowing, so a follower sees only
 * one way to stop.
 */
export function ThreadBar({ post, thread }: { readonly post: Post; readonly thread: WatchedThread }) {
  const { id } = post;
  const isFollowing = thread.state.value?.viewerFollowsThread;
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
      <div class="thread-buttons">
        {viewerCanLockThread && (
          <button class="button small" type="button" onClick={() => void changeThread(lockThreadMutation, { id, locked: !threadLocked })}>
            {threadLocked ? t('threads.unlock') : t('threads.lock')}
          </button>
        )}
        {viewer.value && !mustJoin(post) && isFollowing !== undefined && (
          <FollowThreadButton post={post} thread={thread} isFollowing={isFollowing} onChange={() => void loadParticipation(id)} />
        )}
        {!mustJoin(post) && isFollowing === false && (viewerInThread || hasLeft) && (
          <button
            class="button small"
            type="button"
            onClick={() => void (hasLeft ? changeThread(rejoinThreadMutation, { id }) : leaveThread(id)).then(() => thread.refresh(id))}
          >
            {hasLeft ? t('threads.rejoin') : t('threads.leave')}
          </button>
        )}
      </div>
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
        {viewerMayAnswer ? t('threads.lockedForOthers') : t('error.threadLocked')}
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
