import type { ComponentChildren } from 'preact';
import { siteUrl } from '../../../base/urls.ts';
import { rich, t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { Time } from '../../../ui/time.tsx';
import { cachedUser, isMutedOrBlocked } from '../../model/users.ts';
import { managesChannelOf } from '../channels/membership.ts';
import { postPath, cachedPost } from '../../model/posts.ts';
import type { UserName } from '../../model/types.ts';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { Names } from '../../components/names.tsx';
import { cardLinkProps } from '../../navigation/router.ts';
import { PostActions, type MoreItems } from './post-actions.tsx';
import { summaryOf, type Summarized } from './summary.ts';
import { PostText } from './post-text.tsx';
import { MissingParent } from './missing-parent.tsx';
import { DisplayName } from '../../components/emoji-text.tsx';
import { UserHandle } from '../../components/user-handle.tsx';
import { ChannelLabel } from '../channels/label.tsx';
import './post.css';

interface PostRowProps {
  readonly id: string;
  readonly reposters?: readonly UserName[];
  /** A CSS class that connects the post to its neighbor in a thread. */
  readonly joins?: string;
  /** Omits the "Replying to" line, because the parent is clear from the layout. */
  readonly isInThread?: boolean;
  /** Shows the post even if its author is muted. */
  readonly showsMuted?: boolean;
  readonly isPinned?: boolean;
  /** The number of collapsed posts directly above this one. */
  readonly folded?: number | undefined;
  /** Links to this post's page, for the replies that are left out above. */
  readonly allRepliesAt?: string | undefined;
  /** Adds an excerpt of the parent, which is not directly above this post. */
  readonly showsParentExcerpt?: boolean | undefined;
  /** The source of the excerpt if the parent has not been loaded. */
  readonly parent?: Summarized | null | undefined;
  readonly more?: MoreItems;
  /** A line above the post that says why it is in the list. */
  readonly reason?: ComponentChildren;
  /** A button beside the author's name. */
  readonly authorAction?: ComponentChildren;
}

/** A post in a list. Clicking its background opens its thread. */
export function PostRow({
  id,
  reposters = [],
  joins = '',
  isInThread = false,
  showsMuted = false,
  isPinned = false,
  folded = 0,
  allRepliesAt,
  showsParentExcerpt,
  parent,
  more,
  reason,
  authorAction,
}: PostRowProps) {
  const post = cachedPost(id).value;
  if (!post) return null;
  const { author, inReplyTo } = post;
  const user = cachedUser(author.handle).value;
  if ((user?.viewerBlocks || (user?.viewerMutes && !showsMuted)) && !managesChannelOf(post)) return null;
  const excerptedParent =
    showsParentExcerpt && inReplyTo && !isMutedOrBlocked(inReplyTo.author.handle) && (cachedPost(inReplyTo.id).value ?? parent);
  const path = postPath(post);
  return (
    <article
      class={`post ${joins}`}
      tabIndex={-1}
      data-post={id}
      aria-label={`${author.name}: ${summaryOf(post)}`}
      {...cardLinkProps(path)}
    >
      {reason}
      {isPinned && (
        <p class="post-reason">
          <Icon name="pin" />
          <span>{t('posts.pinned')}</span>
        </p>
      )}
      {reposters.length > 0 && (
        <p class="post-reason">
          <Icon name="repost" />
          <a href={siteUrl(`/@${reposters[0]!.handle}`)}>
            {rich('posts.reposted', { names: <Names of={reposters} />, count: reposters.length })}
          </a>
        </p>
      )}
      <a class="post-avatar" href={siteUrl(`/@${author.handle}`)} tabIndex={-1} aria-hidden="true">
        <UserAvatar handle={author.handle} />
      </a>
      <div class="post-body">
        <header>
          <a class="post-author" translate={false} href={siteUrl(`/@${author.handle}`)}>
            <DisplayName of={author} />{' '}
            <span>
              <UserHandle handle={author.handle} />
            </span>
          </a>
          <a class="post-time" href={siteUrl(path)}>
            <Time at={post.createdAt} />
          </a>
          {authorAction}
        </header>
        {post.channel && <ChannelLabel channel={post.channel} isPrivate={post.channel.access !== 'OPEN'} />}
        {post.visibility === 'FOLLOWERS' && <FollowersOnlyLabel />}
        {post.threadActivity?.isLocked && !post.isReply && !isInThread && (
          <p class="post-context">
            <Icon name="lock" />
            {t('moderationLog.threadLocked')}
          </p>
        )}
        {allRepliesAt && (
          <p class="post-context">
            <Icon name="up" />
            <a href={siteUrl(postPath(cachedPost(allRepliesAt).value ?? post))}>{t('timelines.allReplies')}</a>
          </p>
        )}
        {folded > 0 && (
          <p class="post-context">
            <Icon name="up" />
            <a href={siteUrl(path)}>{t('posts.earlier', { count: folded })}</a>
          </p>
        )}
        {inReplyTo && !isInThread && folded === 0 && (
          <p class="post-context">
            <Icon name="reply" />
            <a href={siteUrl(postPath(inReplyTo))}>
              {rich('posts.replyingTo', { name: <DisplayName of={inReplyTo.author} /> })}
              {excerptedParent && (
                <>
                  {' '}
                  · <bdi>{summaryOf(excerptedParent)}</bdi>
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
    <p class="post-context">
      <Icon name="lock" />
      {t('posts.followersOnly')}
    </p>
  );
}
