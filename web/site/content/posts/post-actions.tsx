import { locale, t } from '../../../base/texts.ts';
import { Icon, type IconName } from '../../../ui/icon.tsx';
import { Menu, type MenuItem } from '../../../ui/menu.tsx';
import { react, type Reaction } from '../reactions/react.ts';
import { postPath, type StoredPost } from '../../model/posts.ts';
import { viewer } from '../../model/viewer.ts';
import { navigate } from '../../navigation/router.ts';
import { openComposer, composeQuote } from './composer/open.ts';
import { leaveThreadItems, postMenuItems } from './menu-items.ts';
import type { Post } from '../../model/fragments.generated.ts';
import { quoteRestrictionOf } from '../quotes/restriction.ts';
import { managesChannelOf } from '../channels/membership.ts';

const count = new Intl.NumberFormat(locale, { notation: 'compact' });

/** Extra menu items supplied by the view that shows the post. */
export type MoreItems = (() => readonly MenuItem[]) | undefined;

export function PostActions({ post, more }: { readonly post: StoredPost; readonly more?: MoreItems }) {
  const act = (reaction: Reaction) => () => (viewer.peek() ? react(reaction, post.id) : navigate('/join'));
  const forbidden = post.viewerForbiddenInteractions;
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
      <Action
        icon="heart"
        label={t('posts.like')}
        count={post.likeCount}
        isOn={post.viewerLikes}
        onClick={forbidden.includes('LIKE') && !post.viewerLikes ? undefined : act('like')}
      />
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
      {repostCount > 0 && <span aria-hidden="true">{count.format(repostCount)}</span>}
    </Menu>
  );
}

function quoteItem(post: Post): MenuItem {
  const restriction = quoteRestrictionOf(post);
  return { icon: 'quote', text: restriction ?? t('quotes.quote'), isDisabled: restriction !== undefined, run: () => composeQuote(post.id) };
}

interface ActionProps {
  readonly icon: IconName;
  readonly label: string;
  readonly count?: number;
  readonly isOn?: boolean;
  readonly onClick: (() => void) | undefined;
}

function Action({ icon, label, count: number = 0, isOn, onClick }: ActionProps) {
  return (
    <button
      type="button"
      class={`post-action ${icon}`}
      aria-label={number > 0 ? `${label}, ${number}` : label}
      aria-pressed={isOn}
      disabled={!onClick}
      onClick={onClick}
    >
      <Icon name={icon} filled={isOn === true} />
      {number > 0 && <span aria-hidden="true">{count.format(number)}</span>}
    </button>
  );
}
