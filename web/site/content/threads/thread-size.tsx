import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import type { ThreadActivity } from './activity.generated.ts';
import { threadPath, unreadRepliesOf } from './activity.ts';
import type { Thread, ThreadLines } from './thread.ts';

interface SizeProps {
  readonly thread: Thread;
  readonly lines: ThreadLines;
  readonly activity: ThreadActivity;
}

/** Counts all replies in the thread. The page of a reply shows only its branch, so it links to the rest. */
export function ThreadSize({ thread, lines: { above, focal, below }, activity }: SizeProps) {
  const { threadId, replyCount } = activity;
  if (replyCount === 0) return null;
  const total = <b>{t('threadFollows.replyCount', { count: replyCount })}</b>;
  const describeNew = (count: number) => count > 0 && <strong>{t('threadFollows.newReplies', { count })}</strong>;
  if (focal.id === threadId)
    return (
      <p class="thread-size">
        {total} {describeNew(thread.activity.newIds.value.size)}
      </p>
    );
  const shown = new Set([...above, focal, ...below].map(({ id }) => id));
  const elsewhere = unreadRepliesOf(activity).filter((id) => !shown.has(id)).length;
  const path = threadPath(activity);
  if (path === undefined || (!activity.firstPost && elsewhere === 0)) return null;
  return (
    <p class="thread-size">
      <a href={siteUrl(path)}>{t('threadFollows.wholeThread')}</a> {total} {describeNew(elsewhere)}
    </p>
  );
}
