import { useEffect, useMemo, useState } from 'preact/hooks';
import { to } from '../../base/address.ts';
import { ApiError, ask } from '../../base/api.ts';
import { Flying } from '../../parts/flying.tsx';
import { Icon } from '../../parts/icon.tsx';
import { Menu } from '../../parts/menu.tsx';
import { queries } from '../data/documents.ts';
import { keepPerson, personOf } from '../data/people.ts';
import { keepPost } from '../data/posts.ts';
import { timelineOf } from '../data/timeline.ts';
import type { Post, Profile as ProfileData } from '../data/types.ts';
import { isViewer, viewer } from '../data/viewer.ts';
import { Face, Sky } from '../pictures/face.tsx';
import { Head } from '../head.tsx';
import { FollowButton, RelationButton } from '../lists/person-row.tsx';
import { TimelineView } from '../lists/timeline-view.tsx';
import { relationsTo } from '../post/post-actions.tsx';
import { PostRow } from '../post/post.tsx';
import { report } from '../post/report.tsx';
import { LongText } from '../post/long-text.tsx';
import { place } from '../router.ts';
import { EditProfile } from './edit-profile.tsx';
import { Empty } from './empty.tsx';
import './profile.css';

export function Profile({ handle }: { readonly handle: string }) {
  const error = useProfile(handle);
  const person = personOf(handle).value;
  if (person?.createdAt === undefined) {
    return (
      <>
        <Head title={person?.name ?? `@${handle}`} hasBack />
        {error ? <Empty title={error.message} /> : <Flying />}
      </>
    );
  }
  return (
    <>
      <Head title={person.name} hasBack />
      <ProfileCard profile={person as ProfileData} />
      <PostsOf handle={handle} />
    </>
  );
}

function useProfile(handle: string): ApiError | null {
  const [error, setError] = useState<ApiError | null>(null);
  const { key } = place.value;
  useEffect(() => {
    const stop = new AbortController();
    void ask<{ user: (ProfileData & { pins: readonly Post[] }) | null }>(queries.profile, { handle }, stop.signal)
      .then(({ user }) => {
        for (const post of user?.pins ?? []) keepPost(post);
        if (user) keepPerson(user);
        else setError(new ApiError(`Nobody is called @${handle}`, 'NOT_FOUND'));
      })
      .catch((reason: unknown) => !stop.signal.aborted && setError(reason as ApiError));
    return () => stop.abort();
  }, [handle, key]);
  return error;
}

const since = new Intl.DateTimeFormat(undefined, { month: 'long', year: 'numeric' });
const count = new Intl.NumberFormat(undefined, { notation: 'compact' });

function ProfileCard({ profile }: { readonly profile: ProfileData }) {
  const { handle, name, bio, createdAt, followerCount, followingCount, postCount, followsViewer, viewerMutes } = profile;
  const [isEditing, setEditing] = useState(false);
  const isOwn = isViewer(handle);
  return (
    <section class="profile">
      <Sky handle={handle} header={profile.header} />
      <div class="profile-top">
        <Face handle={handle} size="l" />
        {isOwn && (
          <button class="button small" type="button" onClick={() => setEditing(true)}>
            Edit profile
          </button>
        )}
        {!isOwn && viewer.value && (
          <Menu
            label={`More about ${name}`}
            items={() => [...relationsTo(handle), { icon: 'flag', text: 'Report', run: () => report({ handle }, `@${handle}`) }]}
          />
        )}
        <FollowButton handle={handle} />
      </div>
      <h2>
        <bdi>{name}</bdi>
      </h2>
      <p class="profile-handle">
        @{handle} {followsViewer && <span>Follows you</span>}
      </p>
      {!isOwn && viewerMutes && (
        <p class="profile-muted">
          <Icon name="mute" />
          <span>Muted: you see these posts only here.</span>
          <RelationButton handle={handle} relation="mute" />
        </p>
      )}
      {bio !== '' && <LongText key={bio} text={bio} />}
      <p class="profile-counts">
        <a href={to(`/@${handle}/following`)}>
          <b dir="auto">{count.format(followingCount)}</b> Following
        </a>
        <a href={to(`/@${handle}/followers`)}>
          <b dir="auto">{count.format(followerCount)}</b> {followerCount === 1 ? 'Follower' : 'Followers'}
        </a>
        <span>
          <b dir="auto">{count.format(postCount)}</b> {postCount === 1 ? 'Post' : 'Posts'}
        </span>
        <span>
          Here since <bdi>{since.format(new Date(createdAt))}</bdi>
        </span>
      </p>
      {isOwn && (
        <nav class="profile-own" aria-label="Yours alone">
          <a class="button small" href={to('/bookmarks')}>
            <Icon name="bookmark" /> Bookmarks
          </a>
          <a class="button small" href={to('/likes')}>
            <Icon name="heart" /> Likes
          </a>
          <a class="button small" href={to('/settings')}>
            <Icon name="settings" /> Settings
          </a>
        </nav>
      )}
      {isEditing && <EditProfile profile={profile} onClose={() => setEditing(false)} />}
    </section>
  );
}

function PostsOf({ handle }: { readonly handle: string }) {
  const [hasReplies, setReplies] = useState(false);
  const { key } = place.value;
  const person = personOf(handle).value;
  const timeline = useMemo(
    () => timelineOf(`@${handle} ${hasReplies} ${key}`, { query: queries.postsOf, variables: { handle, replies: hasReplies } }),
    [handle, hasReplies, key],
  );
  if (person?.viewerBlocks) return <Empty title={`@${handle} is blocked`} text="Neither of you sees what the other writes." />;
  // Counts are the same for everybody, also for those who see nothing.
  const isSilent = person?.postCount === 0;
  const others = isSilent ? `@${handle} has not written anything.` : 'None that you can see here.';
  const empty = (
    <Empty title={isSilent ? 'Nothing here yet' : 'No posts'} text={isViewer(handle) ? 'What you write stands here.' : others} />
  );
  return (
    <>
      <div class="tabs" role="group" aria-label="Which posts">
        <button type="button" aria-pressed={!hasReplies} onClick={() => setReplies(false)}>
          Posts
        </button>
        <button type="button" aria-pressed={hasReplies} onClick={() => setReplies(true)}>
          Posts and replies
        </button>
      </div>
      {!hasReplies && person?.pinnedPosts?.map(({ id }) => <PostRow key={id} id={id} isPinned showsMuted />)}
      <TimelineView key={String(hasReplies)} label={`Posts of ${handle}`} timeline={timeline} empty={empty} showsMuted />
    </>
  );
}
