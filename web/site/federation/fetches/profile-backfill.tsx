import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { Timeline } from '../../feeds/timelines/timeline.ts';
import { latestPostIdsQuery, profileBackfillQuery } from '../../components/backfill/operations.generated.ts';
import { BackfillStatus } from '../../components/backfill/status.tsx';
import { untilFinished } from '../../components/backfill/wait.ts';

interface ProfileBackfillProps {
  readonly handle: string;
  readonly hasReplies: boolean;
  readonly timeline: Timeline;
  /** Called when the profile itself has been fetched. */
  readonly onRefreshed: () => Promise<void>;
  /** The list of posts. */
  readonly children: ComponentChildren;
}

/** Fetches the posts of a remote profile. Older ones are appended as the reader reaches the end, and newer ones wait behind a button. */
export function ProfileBackfill({ handle, hasReplies, timeline, onRefreshed, children }: ProfileBackfillProps) {
  const [running, setRunning] = useState(0);
  const [newCount, setNewCount] = useState(0);
  const controller = useRef(new AbortController()).current;
  const end = useRef<HTMLDivElement>(null);
  const triedAt = useRef(-1);
  const shownIds = () => timeline.pages.peek().flatMap((page) => page.map(({ postId }) => postId));

  async function backfill(older: boolean): Promise<void> {
    const started = (await execute(profileBackfillQuery, { handle, older }, controller.signal)).parent?.backfill;
    if (!started?.running) return;
    setRunning((count) => count + 1);
    await untilFinished(started, controller.signal).finally(() => setRunning((count) => count - 1));
  }

  async function fetchLatest(): Promise<void> {
    await backfill(false);
    await onRefreshed();
    const { user } = await execute(latestPostIdsQuery, { handle, replies: hasReplies }, controller.signal);
    const [ids, shown] = [user?.posts.edges.map(({ node }) => node.id) ?? [], shownIds()];
    const aboveEnd = ids.slice(0, shown.length === 0 ? 0 : ids.includes(shown.at(-1)!) ? ids.indexOf(shown.at(-1)!) : shown.length);
    setNewCount(aboveEnd.filter((id) => !shown.includes(id)).length);
  }

  useEffect(() => {
    fetchLatest().catch(() => undefined);
    return () => controller.abort();
  }, []);

  const [isAtEnd, length] = [timeline.state.value === 'end', timeline.pages.value.flat().length];
  useEffect(() => {
    if (!isAtEnd) return;
    const observer = new IntersectionObserver(
      (changes) => {
        if (!changes.at(-1)!.isIntersecting || triedAt.current === length) return;
        triedAt.current = length;
        backfill(true).then(
          () => timeline.more(true),
          () => undefined,
        );
      },
      { rootMargin: '800px 0px' },
    );
    observer.observe(end.current!);
    return () => observer.disconnect();
  }, [isAtEnd, length]);

  const showNew = () => {
    setNewCount(0);
    triedAt.current = -1;
    void timeline.refresh().then(() => scrollTo({ top: 0 }));
  };
  return (
    <>
      <div class="new-posts" role="status">
        {newCount > 0 && (
          <button type="button" onClick={showNew}>
            <Icon name="up" />
            {t('timelines.newPosts', { count: newCount })}
          </button>
        )}
      </div>
      {children}
      {running > 0 && <BackfillStatus text={t('fediverse.fetchingPosts')} />}
      <div ref={end} />
    </>
  );
}
