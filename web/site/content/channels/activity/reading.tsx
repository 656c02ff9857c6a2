import { signal, type Signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { execute } from '../../../../base/api.ts';
import { connection } from '../../../../base/live.ts';
import { t } from '../../../../base/texts.ts';
import { mutateOnce } from '../../../model/mutate.ts';
import { useViewCache } from '../../../navigation/use-view-cache.ts';
import { isMember } from '../membership.ts';
import type { Channel } from '../operations.generated.ts';
import { joinedChannels, reloadJoined } from './joined.ts';
import { markChannelReadMutation, oldestUnreadPostQuery } from './operations.generated.ts';
import './activity.css';

/**
 * Marks a channel as read up to `cursor`, which belongs to the newest post on its page, whenever the tab is visible. Returns a function
 * that renders a line after the oldest post that was unread when the page opened.
 */
export function useReading(channel: Channel, cursor: string | undefined) {
  const { id, name, picture } = channel;
  const isJoined = isMember(channel);
  const oldestUnread = useViewCache(`unread ${id}`, (): Signal<string | null | undefined> => signal(undefined));
  // Marking the posts first would lose the answer.
  const mayMark = isJoined && oldestUnread.value !== undefined;
  useEffect(() => {
    if (!isJoined || mayMark) return;
    void execute(oldestUnreadPostQuery, { id })
      .catch(() => undefined)
      .then((found) => (oldestUnread.value = found?.channel?.viewerActivity?.oldestUnreadPostId ?? null));
  }, [id, isJoined]);
  useEffect(() => {
    if (!mayMark || cursor === undefined) return undefined;
    const mark = () =>
      void (document.hidden || mutateOnce(markChannelReadMutation, { input: { id, upTo: cursor } }).catch(() => undefined));
    mark();
    document.addEventListener('visibilitychange', mark);
    return () => document.removeEventListener('visibilitychange', mark);
  }, [id, cursor, mayMark, connection.value]);
  // No subscription reports a new name or image.
  useEffect(() => {
    const listed = joinedChannels.peek()?.find((each) => each.id === id);
    if (listed && (listed.name !== name || !listed.picture !== !picture)) void reloadJoined();
  }, [name, !picture]);
  const lastNewId = oldestUnread.value;
  return (postId: string) => postId === lastNewId && <p class="new-posts-end">{t('channels.newPostsEnd')}</p>;
}
