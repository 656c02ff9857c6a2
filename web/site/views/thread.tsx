import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { ApiError } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { Flying } from '../../parts/flying.tsx';
import { idAtPath, latestAnswer, postOf } from '../data/posts.ts';
import { createThread, postsInView } from '../data/thread.ts';
import { viewer } from '../data/viewer.ts';
import { Head } from '../head.tsx';
import { useKept } from '../lists/use-kept.ts';
import { Windowed } from '../lists/windowed.tsx';
import { Composer } from '../post/composer.tsx';
import { FocalPost } from '../post/focal-post.tsx';
import { Outbox } from '../post/outbox-list.tsx';
import { PostRow } from '../post/post.tsx';
import { Empty } from './empty.tsx';

/** One post, with what it answers above it and the answers below. */
export function Thread({ path }: { readonly path: string }) {
  const thread = useKept('thread', () => createThread(path));
  const posts = thread.posts.value;
  const state = thread.state.value;
  const error = state instanceof ApiError ? state : undefined;
  const id = posts?.id ?? idAtPath(path);
  const post = id === undefined ? null : postOf(id).value;
  const focal = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!thread.posts.peek()) void thread.more();
  }, [thread]);
  useEffect(() => {
    postsInView.value = posts ? [...posts.above, posts.id, ...posts.below] : [];
    return () => void (postsInView.value = []);
  }, [posts]);
  // Two who talk see each other's answers as they come.
  const answer = latestAnswer.value;
  useEffect(() => void (answer && thread.add(answer)), [answer]);
  // What is above comes later: the post that one came for stays where it is.
  useLayoutEffect(() => {
    if (posts && posts.above.length > 0) focal.current?.scrollIntoView();
  }, [posts?.id]);

  if (!post) {
    return (
      <>
        <Head title={t('Post::noun')} hasBack />
        {error || posts ? <Empty title={error?.message ?? t('This post is gone')} /> : <Flying />}
      </>
    );
  }
  const above = posts?.above ?? [];
  return (
    <>
      <Head title={t('Thread')} hasBack />
      {above.map((each) => (
        <PostRow key={each} id={each} joins="joins-below" isInThread />
      ))}
      <div ref={focal} class="focal-place">
        <FocalPost post={post} joins={above.length > 0} />
      </div>
      {viewer.value && (
        <div class="home-composer">
          <Composer key={post.id} inReplyTo={post.id} />
        </div>
      )}
      <Outbox about={post.id} />
      <Answers of={post.id} ids={posts?.below ?? []} />
      <div class="list-end">
        {state === 'loading' && <Flying />}
        {state === 'more' && (
          <button class="button" type="button" onClick={() => void thread.more()}>
            {t('Show more answers')}
          </button>
        )}
        {error && (
          <>
            <p>{error.message}</p>
            <button class="button" type="button" onClick={() => void thread.more()}>
              {t('Try again')}
            </button>
          </>
        )}
      </div>
      <div class="thread-end" />
    </>
  );
}

const partLength = 50;

/** Depth first. A line joins an answer to what it answers, where that stands right above it. */
function Answers({ of, ids }: { readonly of: string; readonly ids: readonly string[] }) {
  const parentOf = (id: string | undefined) => (id === undefined ? undefined : postOf(id).value?.inReplyTo?.id);
  const show = (id: string, index: number) => {
    const parent = parentOf(id);
    const isPlain = parent === of || parent === ids[index - 1];
    const joins = parentOf(ids[index + 1]) === id ? 'joins-below' : '';
    return <PostRow key={id} id={id} joins={joins} isInThread={isPlain} />;
  };
  const starts = ids.flatMap((_, index) => (index % partLength === 0 ? index : []));
  return (
    <section aria-label={t('Answers')}>
      {starts.map((start) => (
        <Windowed key={ids[start]} name={`below ${of} ${ids[start]}`}>
          {() => ids.slice(start, start + partLength).map((id, index) => show(id, start + index))}
        </Windowed>
      ))}
    </section>
  );
}
