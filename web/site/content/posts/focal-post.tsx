import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { fullTime } from '../../../ui/time.tsx';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { ReactionLinks } from '../reactions/reaction-links.tsx';
import { FollowButton } from '../../graph/relationships/user-row.tsx';
import { PostActions, type MoreItems } from './post-actions.tsx';
import { PostText } from './post-text.tsx';
import { MissingParent } from './missing-parent.tsx';
import type { StoredPost } from '../../model/posts.ts';
import { DisplayName } from '../../components/emoji-text.tsx';
import { RemoteNote } from '../../components/remote-note.tsx';
import { ChannelLabel } from '../channels/label.tsx';
import { UserHandle } from '../../components/user-handle.tsx';

/** The main post on a thread page. */
export function FocalPost({ post, joins, more }: { readonly post: StoredPost; readonly joins: boolean; readonly more: MoreItems }) {
  const { author, channel, visibility } = post;
  return (
    <article
      class={`focal${joins ? ' joins-above' : ''}`}
      tabIndex={-1}
      data-post={post.id}
      aria-label={t('posts.by', { name: author.name })}
    >
      <header>
        <a href={siteUrl(`/@${author.handle}`)}>
          <UserAvatar handle={author.handle} />
          <span translate={false}>
            <b>
              <DisplayName of={author} />
            </b>
            <small>
              <UserHandle handle={author.handle} />
            </small>
          </span>
        </a>
        <FollowButton handle={author.handle} />
      </header>
      {channel && <ChannelLabel channel={channel} isPrivate={channel.access !== 'OPEN'} />}
      {!joins && <MissingParent post={post} />}
      <PostText post={post} isFocal />
      <p class="focal-time">
        <time dateTime={post.createdAt} dir="auto">
          {fullTime(post.createdAt)}
        </time>
        {visibility === 'FOLLOWERS' && <span> · {t('posts.followersOnly')}</span>}
        {visibility === 'UNLISTED' && <span title={t('posts.unlistedHint')}> · {t('posts.unlisted')}</span>}
      </p>
      {post.remote && <RemoteNote kind="post" url={post.remote.url} />}
      <PostActions post={post} more={more} />
      <ReactionLinks post={post} />
    </article>
  );
}
