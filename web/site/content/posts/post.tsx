import { to } from '../../../base/urls.ts';
import { rich, t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { Time } from '../../../ui/time.tsx';
import { userOf } from '../../model/users.ts';
import { pathOfPost, postOf } from '../../model/posts.ts';
import type { UserName } from '../../model/types.ts';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { Names } from '../../components/names.tsx';
import { leadsTo } from '../../navigation/router.ts';
import { PostActions } from './post-actions.tsx';
import type { MoreItems } from './post-actions.tsx';
import { summaryOf } from './summary.ts';
import { PostText } from './post-text.tsx';
import { MissingParent } from './missing-parent.tsx';
import './post.css';

interface PostRowProps {
  readonly id: string;
  readonly reposters?: readonly UserName[];
  /** Stands in a thread: joined to the post above or below. */
  readonly joins?: string;
  /** Whom it answers is plain from where it stands. */
  readonly isInThread?: boolean;
  /** Stands where a mute hides nothing. */
  readonly showsMuted?: boolean;
  readonly isPinned?: boolean;
  /** Posts right above it that are left out. */
  readonly folded?: number | undefined;
  /** What it answers stands further up: a line recalls it. */
  readonly recalls?: boolean | undefined;
  readonly more?: MoreItems;
}

/** A post in a list. A click on its empty parts opens it. */
export function PostRow({
  id,
  reposters = [],
  joins = '',
  isInThread = false,
  showsMuted = false,
  isPinned = false,
  folded = 0,
  recalls,
  more,
}: PostRowProps) {
  const post = postOf(id).value;
  if (!post) return null;
  const { author, inReplyTo } = post;
  const person = userOf(author.handle).value;
  if (person?.viewerBlocks || (person?.viewerMutes && !showsMuted)) return null;
  const recalled = recalls && inReplyTo && postOf(inReplyTo.id).value;
  const path = pathOfPost(post);
  return (
    <article class={`post ${joins}`} tabIndex={-1} data-post={id} aria-label={`${author.name}: ${summaryOf(post)}`} {...leadsTo(path)}>
      {isPinned && (
        <p class="post-why">
          <Icon name="pin" />
          <span>{t('posts.pinned')}</span>
        </p>
      )}
      {reposters.length > 0 && (
        <p class="post-why">
          <Icon name="repost" />
          <a href={to(`/@${reposters[0]!.handle}`)}>
            {rich('posts.reposted', { names: <Names of={reposters} />, count: reposters.length })}
          </a>
        </p>
      )}
      <a class="post-face" href={to(`/@${author.handle}`)} tabIndex={-1} aria-hidden="true">
        <UserAvatar handle={author.handle} />
      </a>
      <div class="post-body">
        <header>
          <a class="post-author" translate={false} href={to(`/@${author.handle}`)}>
            <bdi>{author.name}</bdi>{' '}
            <span>
              <bdi>@{author.handle}</bdi>
            </span>
          </a>
          <a class="post-time" href={to(path)}>
            <Time at={post.createdAt} />
          </a>
        </header>
        {post.visibility === 'FOLLOWERS' && <FollowersOnlyLabel />}
        {folded > 0 && (
          <p class="post-answers">
            <Icon name="up" />
            <a href={to(path)}>{t('posts.earlier', { count: folded })}</a>
          </p>
        )}
        {inReplyTo && !isInThread && folded === 0 && (
          <p class="post-answers">
            <Icon name="reply" />
            <a href={to(pathOfPost(inReplyTo))}>
              {rich('posts.replyingTo', { name: <bdi>{inReplyTo.author.name}</bdi> })}
              {recalled && (
                <>
                  {' '}
                  · <bdi>{summaryOf(recalled)}</bdi>
                </>
              )}
            </a>
          </p>
        )}
        {!isInThread && <MissingParent post={post} />}
        <PostText post={post} />
        <PostActions post={post} more={more} />
      </div>
    </article>
  );
}

function FollowersOnlyLabel() {
  return (
    <p class="post-answers">
      <Icon name="lock" />
      {t('posts.followersOnly')}
    </p>
  );
}
