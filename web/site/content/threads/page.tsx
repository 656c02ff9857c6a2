import { Fragment, type ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Spinner } from '../../../ui/spinner.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { draftOf, isDraftEmpty } from '../../model/drafts.ts';
import { idAtPath, latestReply, cachedPost, postsInView } from '../../model/posts.ts';
import { createThread, type Thread as OpenThread, type ThreadLines } from './thread.ts';
import { viewer } from '../../model/viewer.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { replaceHandle, route } from '../../navigation/router.ts';
import { useViewCache } from '../../navigation/use-view-cache.ts';
import { Windowed } from '../../components/windowed.tsx';
import { Composer } from '../posts/composer/composer.tsx';
import { FocalPost } from '../posts/focal-post.tsx';
import { Outbox } from '../posts/composer/outbox-list.tsx';
import { composeDetached } from '../posts/composer/open.ts';
import { Placeholder, LineRow, lineMenuItems } from './lines.tsx';
import { loadParticipation, participationOf } from './participation.ts';
import { useReading } from './reading.ts';
import { orderInUrl, ReplyOrderPicker } from './reply-order.tsx';
import { branchesOf } from './reply-tree.ts';
import { scrollToReply, sectionLength, useFirstNewReply } from './scroll.ts';
import { ThreadBar } from './thread-bar.tsx';
import { ThreadSize } from './thread-size.tsx';
import { Empty } from '../../components/empty.tsx';
import { lazy } from '../../../ui/lazy.tsx';
import { isMember, mustJoin } from '../channels/membership.ts';
import { normalizeHandle } from '../../../../src/text/handles.ts';
import './page.css';

const RemovedPostAt = lazy(async () => (await import('../removals/pages.tsx')).RemovedPostAt);
const ThreadBackfill = lazy(async () => (await import('./backfill.tsx')).ThreadBackfill, { hideSpinner: true });

/** Shows a post with its ancestors above and its replies below. */
export function Thread({ path }: { readonly path: string }) {
  const thread = useViewCache('thread', () => createThread(path, orderInUrl(), replyAtTop));
  const lines = thread.lines.value;
  const state = thread.state.value;
  const error = state instanceof ApiError ? state : undefined;
  const id = lines?.focal.id ?? idAtPath(path);
  const post = id === undefined ? null : cachedPost(id).value;
  const focal = useRef<HTMLDivElement>(null);
  const { above = [], below = [] } = lines ?? {};
  const ids = lines ? [...above, lines.focal, ...below].map((line) => line.id) : [];
  useEffect(() => (lines ? thread.subscribe(lines.focal.id) : thread.more()), [thread, lines?.focal.id]);
  useEffect(() => {
    postsInView.value = ids;
    return () => void (postsInView.value = []);
  }, [lines]);
  const author = lines && post?.author.handle;
  useEffect(() => void (author && replaceHandle(normalizeHandle(path.split('/')[1]!) ?? author, author)), [author]);
  // Two history entries of one post share this component, and can differ in their order.
  useEffect(() => thread.setOrder(orderInUrl()), [route.value.key]);
  const reply = latestReply.value;
  useEffect(() => void (reply && thread.add(reply)), [reply]);
  // Replying makes the viewer a participant.
  useEffect(() => void (reply && id && !participationOf(id)?.viewerInThread && loadParticipation(id)), [reply]);
  // Ancestors load later, so keep the main post in view when they arrive.
  useLayoutEffect(() => {
    if (above.length > 0) focal.current?.scrollIntoView();
  }, [lines?.focal.id]);
  useFirstNewReply(thread);
  const { viewerFollowsThread = false, threadActivity } = thread.activity.state.value ?? {};
  const newIds = thread.activity.newIds.value;
  // Reading starts after the thread has loaded, which says what was unread.
  useReading(lines !== null && (viewerFollowsThread || (!!post?.channel && isMember(post.channel))), id);

  const removedOr = (fallback: ComponentChildren) =>
    viewer.value && (!error || error.code === 'NOT_FOUND') ? (
      <RemovedPostAt path={path} onChange={() => thread.more()}>
        {fallback}
      </RemovedPostAt>
    ) : (
      fallback
    );
  if (id === undefined || (!post && ids.length <= 1 && isDraftEmpty(draftOf(id)))) {
    return (
      <>
        <PageHeader title={t('posts.post')} hasBack />
        {error || lines ? removedOr(<MissingPost error={error} />) : <Spinner />}
      </>
    );
  }
  const isFirstPost = id === threadActivity?.threadId;
  const size = lines && threadActivity && <ThreadSize thread={thread} lines={lines} activity={threadActivity} />;
  return (
    <>
      <PageHeader title={t('threads.title')} hasBack />
      <NewReplies thread={thread} />
      {above.map((line) => (
        <LineRow key={line.id} line={line} joins isParentClear isNew={newIds.has(line.id)} />
      ))}
      <div ref={focal} class="focal-anchor">
        {lines && !post && removedOr(<Placeholder line={lines.focal} />)}
        {post && lines?.focal.hidden && <Placeholder line={lines.focal} />}
        {post && (
          <FocalPost
            // Lists count a whole thread only in channels, and a post has the same count everywhere.
            post={{ ...post, ...(post.channel && threadActivity && { threadActivity }) }}
            joins={above.length > 0}
            more={() => (lines ? lineMenuItems(lines.focal) : [])}
          />
        )}
      </div>
      {!isFirstPost && size}
      {post && <ThreadBar post={post} thread={thread.activity} />}
      {viewer.value && <ReplyComposer id={id} />}
      <Outbox parentIds={[id, ...ids]} />
      <div class="replies-head">
        {isFirstPost && size}
        {lines && post && post.replyCount > 1 && <ReplyOrderPicker thread={thread} />}
      </div>
      {lines && <Replies {...lines} thread={thread} />}
      <div class="list-end">
        {state === 'loading' && <Spinner />}
        {error && <p>{error.message}</p>}
        {(state === 'more' || error) && (
          <button class="button" type="button" onClick={() => thread.more()}>
            {error ? t('common.retry') : t('threads.more')}
          </button>
        )}
      </div>
      {post?.remote && viewer.value && <ThreadBackfill key={id} id={id} />}
      <div class="thread-end" />
    </>
  );
}

/** Suggests logging in for every missing post, so that the page does not reveal whether a followers-only post exists. */
function MissingPost({ error }: { readonly error: ApiError | undefined }) {
  const title = error?.message ?? t('posts.gone');
  if (viewer.value || error?.code !== 'NOT_FOUND') return <Empty title={title} />;
  return (
    <Empty title={title} text={t('posts.unavailableHint')}>
      <a class="button main" href={siteUrl('/login')}>
        {t('login.logIn')}
      </a>
    </Empty>
  );
}

/** Stays visible while it has a draft, even if the post is deleted or replies are turned off. */
function ReplyComposer({ id }: { readonly id: string }) {
  const post = cachedPost(id).value;
  const isOpen = post !== null && !mustJoin(post) && participationOf(id)?.viewerMayAnswer !== false;
  if (!isOpen && isDraftEmpty(draftOf(id))) return null;
  return (
    <div class="home-composer">
      <Composer key={id} inReplyTo={id} onDetach={composeDetached} />
    </div>
  );
}

/** Lists replies depth first. A line connects a reply to its parent when they are adjacent. */
function Replies({ focal, below, thread }: ThreadLines & { readonly thread: OpenThread }) {
  const newIds = thread.activity.newIds.value;
  const unfinished = thread.unfinished.value;
  const unfinishedByEnd = new Map(
    branchesOf(below).flatMap((branch) => (unfinished?.has(branch[0].id) ? [[branch.at(-1), branch[0]]] : [])),
  );
  const show = (index: number) => {
    const line = below[index]!;
    const isParentClear = line.parentId === focal.id || line.parentId === below[index - 1]?.id;
    const start = unfinishedByEnd.get(line);
    return (
      <Fragment key={line.id}>
        <LineRow line={line} joins={below[index + 1]?.parentId === line.id} isParentClear={isParentClear} isNew={newIds.has(line.id)} />
        {start && (
          <p class="thread-gap branch-end">
            <button class="button small" type="button" onClick={() => thread.moreBelow(start)}>
              {t('threads.continue')}
            </button>
          </p>
        )}
      </Fragment>
    );
  };
  const starts = below.flatMap((_, index) => (index % sectionLength === 0 ? index : []));
  return (
    <section class="replies" aria-label={t('threads.replies')}>
      {starts.map((start) => (
        <Windowed key={start} name={`below ${focal.id} ${start}`}>
          {() => below.slice(start, start + sectionLength).map((_, index) => show(start + index))}
        </Windowed>
      ))}
    </section>
  );
}

function NewReplies({ thread: { waiting, lines } }: { readonly thread: OpenThread }) {
  const ids = waiting.value;
  const show = () => {
    waiting.value = [];
    const { below } = lines.peek()!;
    scrollToReply(
      below,
      below.findIndex(({ id }) => ids.includes(id)),
    );
  };
  return (
    <div class="new-posts" role="status">
      {ids.length > 0 && (
        <button type="button" onClick={show}>
          <Icon name="up" />
          {t('timelines.newPosts', { count: ids.length })}
        </button>
      )}
    </div>
  );
}

function replyAtTop(): string | undefined {
  return [...document.querySelectorAll<HTMLElement>('.replies [data-line]')].findLast((line) => line.getBoundingClientRect().top < 0)
    ?.dataset['line'];
}
