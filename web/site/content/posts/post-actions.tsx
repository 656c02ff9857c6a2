import { t } from '../../../base/texts.ts';
import { Icon, type IconName } from '../../../ui/icon.tsx';
import { Menu, type MenuItem } from '../../../ui/menu.tsx';
import { heart } from '../reactions/like-state.ts';
import { compactCount, ReactionPicker } from '../reactions/picker.tsx';
import { react, type Reaction } from '../reactions/react.ts';
import { postPath, type StoredPost } from '../../model/posts.ts';
import { viewer } from '../../model/viewer.ts';
import { navigate } from '../../navigation/router.ts';
import { openComposer, composeQuote } from './composer/open.ts';
import { leaveThreadItems, postMenuItems } from './menu-items.ts';
import type { Post } from '../../model/fragments.generated.ts';
import { quoteRestrictionOf } from '../quotes/restriction.ts';
import { managesChannelOf } from '../channels/membership.ts';

/** Extra menu items supplied by the view that shows the post. */
export type MoreItems = (() => readonly MenuItem[]) | undefined;

export function PostActions({ post, more }: { readonly post: StoredPost; readonly more?: MoreItems }) {
  const act = (reaction: Reaction, emoji?: string) => () => (viewer.peek() ? react(reaction, post.id, emoji) : navigate('/join'));
  const forbidden = post.viewerForbiddenInteractions;
  const { viewerReaction } = post;
  const mayLike = !forbidden.includes('LIKE');
  // The thread's page explains the lock, and knows if it has just been lifted.
  const reply = () => (post.threadActivity?.isLocked && !managesChannelOf(post) ? navigate(postPath(post)) : openComposer(post.id));
  const isRepostable = post.visibility !== 'FOLLOWERS' && !post.channel;
  return (
    <div class="post-actions">
      <Action
        icon="reply"
        label={t('posts.reply')}
        count={(!post.isReply && post.threadActivity?.replyCount) || post.replyCount}
        onClick={forbidden.includes('REPLY') ? undefined : reply}
      />
      {viewer.value && isRepostable ? (
        <RepostMenu post={post} />
      ) : (
        <Action icon="repost" label={t('posts.repost')} count={post.repostCount} onClick={isRepostable ? act('repost') : undefined} />
      )}
      <div class="post-likes">
        <Action
          icon="heart"
          emoji={viewerReaction === heart ? null : viewerReaction}
          label={t('posts.like')}
          count={post.likeCount}
          isOn={viewerReaction !== null}
          onClick={mayLike || viewerReaction ? act('like') : undefined}
        />
        <ReactionPicker post={post} onPick={mayLike ? (emoji) => act('like', emoji)() : undefined} />
      </div>
      <Action icon="bookmark" label={t('posts.bookmark')} isOn={post.viewerBookmarked} onClick={act('bookmark')} />
      <Menu label={t('common.more')} items={() => [...postMenuItems(post), ...(more ? more() : leaveThreadItems(post))]} />
    </div>
  );
}

function RepostMenu({ post }: { readonly post: Post }) {
  const { id, repostCount, viewerReposted } = post;
  const label = viewerReposted ? t('posts.undoRepost') : t('posts.repost');
  const isDisabled = !viewerReposted && post.viewerForbiddenInteractions.includes('REPOST');
  const items = (): MenuItem[] => [{ icon: 'repost', text: label, isDisabled, run: () => react('repost', id) }, quoteItem(post)];
  return (
    <Menu
      label={repostCount > 0 ? `${label}, ${repostCount}` : label}
      buttonClass={`post-action repost${viewerReposted ? ' is-on' : ''}`}
      items={items}
    >
      <Icon name="repost" />
      {repostCount > 0 && <span aria-hidden="true">{compactCount.format(repostCount)}</span>}
    </Menu>
  );
}

function quoteItem(post: Post): MenuItem {
  const restriction = quoteRestrictionOf(post);
  return { icon: 'quote', text: restriction ?? t('quotes.quote'), isDisabled: restriction !== undefined, run: () => composeQuote(post.id) };
}

interface ActionProps {
  readonly icon: IconName;
  /** Takes the place of the icon. */
  readonly emoji?: string | null;
  readonly label: string;
  readonly count?: number;
  readonly isOn?: boolean;
  readonly onClick: (() => void) | undefined;
}

function Action({ icon, emoji, label, count = 0, isOn, onClick }: ActionProps) {
  return (
    <button
      type="button"
      class={`post-action ${icon}`}
      aria-label={count > 0 ? `${label}, ${count}` : label}
      aria-pressed={isOn}
      disabled={!onClick}
      onClick={onClick}
    >
      {emoji ? <span class="icon">{emoji}</span> : <Icon name={icon} filled={isOn === true} />}
      {count > 0 && <span aria-hidden="true">{compactCount.format(count)}</span>}
    </button>
  );
}
