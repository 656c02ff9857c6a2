import { batch, computed, effect, signal, untracked } from '@preact/signals';
import { execute } from '../../../base/api.ts';
import { subscribe } from '../../../base/live.ts';
import { send } from '../../model/mutate.ts';
import { storeUser } from '../../model/users.ts';
import { storePost, recordReply } from '../../model/posts.ts';
import { unread, recount } from '../../model/unread.ts';
import { viewer } from '../../model/viewer.ts';
import type { NotificationsQuery } from './operations.generated.ts';
import { notificationsPositionQuery, newNotificationsSubscription, markNotificationsReadMutation } from './operations.generated.ts';

export type NotificationEdge = NotificationsQuery['page']['edges'][number];
export type Notification = NotificationEdge['node'];

/** What the viewer was pushed on this page, the oldest first. */
export const arrived = signal<readonly NotificationEdge[]>([]);

/** How often more was missed than the server pushes again: then lists are read anew. */
export const gaps = signal(0);

/** Did somebody write something? */
export function isWritten({ kind }: Pick<Notification, 'kind'>): boolean {
  return ['MENTION', 'REPLY', 'CONVERSATION', 'QUOTE'].includes(kind);
}

export function storeNotification(edge: NotificationEdge): NotificationEdge {
  storeUser(edge.node.actor);
  if (edge.node.post) storePost(edge.node.post);
  return edge;
}

const handle = computed(() => viewer.value?.handle);

// As long as somebody is signed in, the badge counts by itself.
effect(() => {
  arrived.value = [];
  return handle.value === undefined ? undefined : untracked(follow);
});

// Nobody is told of a like that was taken back: as long as the badge counts something, it is counted again.
const recountMs = 30_000;
setInterval(() => unread.peek() > 0 && document.visibilityState === 'visible' && void recount(), recountMs);

/** Returns what ends it. */
function follow(): () => void {
  let isOver = false;
  let unsubscribe = () => {};
  async function run(): Promise<void> {
    unsubscribe();
    // A connection that comes late, or again, goes on from here.
    const now = await execute(notificationsPositionQuery).catch(() => undefined);
    if (isOver) return;
    let place: { since?: string; after?: string } = { since: now?.page.pageInfo.position };
    unsubscribe = subscribe({
      query: newNotificationsSubscription,
      variables: () => place,
      onNext: ({ edge: { cursor, node } }) =>
        batch(() => {
          place = { after: cursor };
          unread.value += 1;
          arrived.value = [...arrived.peek(), storeNotification({ cursor, node: { ...node, isNew: true } })];
          if (isWritten(node) && node.post?.inReplyTo && !node.post.editedAt) recordReply(node.post);
        }),
      onError: ({ code }) => {
        if (code.startsWith('CURSOR'))
          void run()
            .then(recount)
            .then(() => (gaps.value += 1));
      },
    });
  }
  void run();
  return () => {
    isOver = true;
    unsubscribe();
  };
}

/** This one and all older ones were seen. */
export function markRead(newest: NotificationEdge | undefined): void {
  if (newest === undefined) return;
  unread.value = 0;
  if (newest.node.isNew) void send(markNotificationsReadMutation, { upTo: newest.cursor }).then(recount, () => undefined);
}
