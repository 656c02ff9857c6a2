import { signal, type ReadonlySignal, type Signal } from '@preact/signals';
import { execute } from '../../../base/api.ts';
import { mutate } from '../../model/mutate.ts';
import { postPath, updateThreadActivity } from '../../model/posts.ts';
import {
  followThreadMutation,
  threadStateQuery,
  unfollowThreadMutation,
  type ThreadActivity,
  type ThreadState,
} from './activity.generated.ts';
import { readIds } from './reading.ts';

/** The size of a post's thread, its unread replies, and whether the viewer follows it. */
export interface WatchedThread {
  /** Undefined until it has loaded. */
  readonly state: ReadonlySignal<ThreadState | undefined>;
  /** The replies that have been unread at any time since it was loaded. They stay marked while the viewer reads them. */
  readonly newIds: Signal<ReadonlySet<string>>;
  show(state: ThreadState): void;
  /** Ignores errors. Any number of calls during a request cause one further request. */
  refresh(postId: string): void;
  /** @throws {ApiError} */
  setFollowing(postId: string, isOn: boolean): Promise<void>;
}

export function watchThread(): WatchedThread {
  const state = signal<ThreadState | undefined>(undefined);
  const newIds = signal<ReadonlySet<string>>(new Set());
  // Requests run in order, so that an old response cannot overwrite a newer one.
  let queue: Promise<unknown> = Promise.resolve();
  let waitingId: string | undefined;

  function show(next: ThreadState): void {
    state.value = next;
    if (next.threadActivity) newIds.value = new Set([...newIds.peek(), ...unreadRepliesOf(next.threadActivity)]);
  }

  function enqueue(request: () => Promise<{ readonly post: ThreadState | null }>): Promise<void> {
    const done = queue.then(request).then(({ post }) => void (post && show(post)));
    queue = done.catch(() => undefined);
    return done;
  }

  function load() {
    const id = waitingId!;
    waitingId = undefined;
    return execute(threadStateQuery, { id });
  }

  return {
    state,
    newIds,
    show,
    refresh(id) {
      if (waitingId === undefined) void enqueue(load);
      waitingId = id;
    },
    setFollowing: (id, isOn) => enqueue(() => mutate(isOn ? followThreadMutation : unfollowThreadMutation, { id })),
  };
}

export const unreadRepliesOf = ({ unreadReplyIds }: ThreadActivity): string[] => unreadReplyIds.filter((id) => !readIds.value.has(id));

/** The post that stands for a thread: its first post or, if that is gone, its first unread reply. */
export const leadOf = ({ firstPost, firstUnreadReply }: ThreadActivity) => firstPost ?? firstUnreadReply;

export function threadPath(activity: ThreadActivity): string | undefined {
  const lead = leadOf(activity);
  return lead ? postPath(lead) : undefined;
}

/** Updates the count below the first post of a thread in a channel. */
export function storeReplyCount({ threadId, replyCount }: Pick<ThreadActivity, 'threadId' | 'replyCount'>): void {
  updateThreadActivity(threadId, { replyCount });
}
