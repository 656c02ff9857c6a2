import { computed } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import { to } from '../../base/address.ts';
import { rich, t } from '../../base/texts.ts';
import { Icon } from '../../parts/icon.tsx';
import { Time } from '../../parts/time.tsx';
import { foldNotifications } from '../data/fold-notifications.ts';
import type { News } from '../data/fold-notifications.ts';
import { keep } from '../data/kept.ts';
import { markRead, notifications, renewNotifications } from '../data/notifications.ts';
import { isHidden } from '../data/people.ts';
import { pathOfPost, postOf } from '../data/posts.ts';
import { Face } from '../pictures/face.tsx';
import { Head } from '../head.tsx';
import { Names } from '../lists/names.tsx';
import { PagedList } from '../lists/paged-list.tsx';
import { gistOf } from '../post/post-text.tsx';
import { PostRow } from '../post/post.tsx';
import { Excerpt } from '../post/rich-text.tsx';
import { leadsTo, place } from '../router.ts';
import { Empty } from './empty.tsx';
import './notifications.css';

const did = {
  FOLLOW: { icon: 'person', text: '{names} followed you::{count}' },
  LIKE: { icon: 'heart', text: '{names} liked your post::{count}' },
  REPOST: { icon: 'repost', text: '{names} reposted your post::{count}' },
} as const;

export function Notifications() {
  const list = notifications();
  const pages = useMemo(() => computed(() => list.pages.value.map((page) => foldNotifications(page.map(({ node }) => node)))), [list]);
  const newest = list.pages.value.find((page) => page.length > 0)?.[0]?.cursor;
  useEffect(() => markRead(newest), [newest]);
  // Going back finds the list as it was left.
  const visit = place.value.key;
  useEffect(() => keep(`notifications ${visit}`, renewNotifications), [visit]);
  return (
    <>
      <Head title={t('Notifications')} />
      <PagedList
        label={t('Notifications')}
        list={{ ...list, pages }}
        keyOf={({ key }) => key}
        show={(news) => <NewsRow key={news.key} news={news} />}
        empty={<Empty title={t('Nothing yet')} text={t('Who follows you, answers or likes what you write stands here.')} />}
      />
    </>
  );
}

function NewsRow({ news }: { readonly news: News }) {
  const { kind, at, postId } = news;
  const actors = news.actors.filter(({ handle }) => !isHidden(handle));
  const post = postId === null ? null : postOf(postId).value;
  if (kind === 'REPLY' || kind === 'MENTION') return postId === null ? null : <PostRow id={postId} />;
  if (actors.length === 0) return null;
  const { icon, text } = did[kind];
  const path = post ? pathOfPost(post) : `/@${actors[0]!.handle}`;
  return (
    <article class={`news ${icon}`} {...leadsTo(path)}>
      <Icon name={icon} filled={icon === 'heart'} />
      <div>
        <p class="news-faces">
          {actors.slice(0, 8).map(({ handle, name }) => (
            <a key={handle} href={to(`/@${handle}`)} aria-label={name}>
              <Face handle={handle} size="s" />
            </a>
          ))}
          <Time at={at} />
        </p>
        <p>
          <a href={to(path)}>
            {rich(text, {
              names: (
                <b>
                  <Names of={actors} />
                </b>
              ),
              count: actors.length,
            })}
          </a>
        </p>
        {post && (
          <p class="news-post">
            <Excerpt text={gistOf(post)} />
          </p>
        )}
      </div>
    </article>
  );
}
