import { textParts } from '../../../../src/text/text-parts.ts';
import { to } from '../../../base/urls.ts';
import { locale, t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { IconName } from '../../../ui/icon.tsx';
import { Menu } from '../../../ui/menu.tsx';
import type { MenuItem } from '../../../ui/menu.tsx';
import { say } from '../../../ui/toast.tsx';
import { personOf, relate } from '../../model/users.ts';
import { isPinned, setPinned } from '../pins/pins.ts';
import { pathOfPost, react } from '../../model/posts.ts';
import type { Reaction } from '../../model/posts.ts';
import type { Post } from '../../model/types.ts';
import { isViewer, viewer } from '../../model/viewer.ts';
import { muting } from '../../graph/blocks/muting.tsx';
import { go, place } from '../../navigation/router.ts';
import { changeTalk } from '../threads/participation.ts';
import { copy } from '../../components/clipboard.ts';
import { moderatorItems } from '../../moderation/account-status/alerts.tsx';
import { openPostDialog } from './post-dialog.tsx';
import { report } from '../../moderation/reports/dialog.tsx';
import { write, writeQuote } from './composer/lazy.tsx';

const count = new Intl.NumberFormat(locale, { notation: 'compact' });

/** Items of its menu that only the place of a post knows. */
export type MoreItems = (() => readonly MenuItem[]) | undefined;

export function PostActions({ post, more }: { readonly post: Post; readonly more?: MoreItems }) {
  const act = (reaction: Reaction) => () => (viewer.peek() ? react(reaction, post.id) : go('/join'));
  return (
    <div class="post-actions">
      <Action icon="reply" label={t('Reply')} count={post.replyCount} onClick={() => write(post.id)} />
      {viewer.value && post.visibility !== 'FOLLOWERS' ? (
        <RepostMenu post={post} />
      ) : (
        <Action
          icon="repost"
          label={t('Repost')}
          count={post.repostCount}
          onClick={post.visibility === 'FOLLOWERS' ? undefined : act('repost')}
        />
      )}
      <Action icon="heart" label={t('Like')} count={post.likeCount} isOn={post.viewerLikes} onClick={act('like')} />
      <Action icon="bookmark" label={t('Bookmark')} isOn={post.viewerBookmarked} onClick={act('bookmark')} />
      <Menu label={t('More')} items={() => [...menuOf(post), ...(more ? more() : leaving(post))]} />
    </div>
  );
}

function RepostMenu({ post: { id, repostCount, viewerReposted } }: { readonly post: Post }) {
  const label = viewerReposted ? t('Undo repost') : t('Repost');
  const items = (): MenuItem[] => [
    { icon: 'repost', text: label, run: () => react('repost', id) },
    { icon: 'quote', text: t('Quote'), run: () => writeQuote(id) },
  ];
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

/** Offered where the post itself shows that the viewer takes part. The thread's page knows all participants, and has a button. */
function leaving({ id, isReply, replyCount, author, inReplyTo, text }: Post): readonly MenuItem[] {
  const mentioned = textParts(text).flatMap((part) => (part.type === 'mention' ? part.handle : []));
  const takesPart = place.peek().path === '/notifications' || [author.handle, inReplyTo?.author.handle ?? '', ...mentioned].some(isViewer);
  const isTalk = takesPart && (isReply || replyCount > 0);
  return isTalk ? [{ icon: 'leave', text: t('Leave thread'), run: () => void changeTalk('leave', id) }] : [];
}

function menuOf(post: Post): readonly MenuItem[] {
  const { handle } = post.author;
  const link: MenuItem = {
    icon: 'link',
    text: t('Copy link'),
    run: () => void copy(new URL(to(pathOfPost(post)), location.origin).href),
  };
  if (!viewer.peek()) return [link];
  if (viewer.peek()!.handle === handle) {
    const isOn = isPinned(post);
    return [
      link,
      { icon: 'feather', text: t('Edit'), run: () => openPostDialog('edit', post.id) },
      ...quoting(post),
      { icon: 'pin', text: isOn ? t('Unpin') : t('Pin to profile'), run: () => void setPinned(post.id, !isOn) },
      { icon: 'trash', text: t('Delete'), isDanger: true, run: () => openPostDialog('delete', post.id) },
    ];
  }
  return [
    link,
    ...quoting(post),
    ...relationsTo(handle),
    ...moderatorItems(handle, post.id),
    {
      icon: 'flag',
      text: t('Report'),
      run: () => report({ postId: post.id, author: handle }, t('Report the post of @{handle}', { handle })),
    },
  ];
}

function quoting({ id, author, visibility, quote }: Post): readonly MenuItem[] {
  const { handle } = viewer.peek()!;
  const items: MenuItem[] = [];
  if (visibility !== 'FOLLOWERS' && author.handle === handle)
    items.push({ icon: 'search', text: t('Who quoted'), run: () => openPostDialog('quotes', id) });
  if (quote?.post?.author.handle === handle)
    items.push({ icon: 'close', text: t('Take my post out'), run: () => openPostDialog('revoke', id) });
  return items;
}

/** Mute and block, or their ends. */
export function relationsTo(handle: string): readonly MenuItem[] {
  const person = personOf(handle).peek();
  const change = (relation: 'mute' | 'block', done: string) => () => void relate(relation, handle).then((isDone) => isDone && say(done));
  return [
    person?.viewerMutes
      ? { icon: 'mute', text: t('Unmute @{handle}', { handle }), run: change('mute', t('You hear @{handle} again.', { handle })) }
      : { icon: 'mute', text: t('Mute @{handle}', { handle }), run: change('mute', t('@{handle} is muted, and is not told.', { handle })) },
    { icon: 'quiet', text: t('Mute for a time'), run: () => (muting.value = handle) },
    ...(person?.followsViewer
      ? [
          {
            icon: 'leave',
            text: t('Remove follower'),
            run: () => void import('../../graph/follow-requests/requests.tsx').then(({ remove }) => remove(handle)),
          } as const,
        ]
      : []),
    person?.viewerBlocks
      ? { icon: 'block', text: t('Unblock @{handle}', { handle }), run: change('block', t('@{handle} is no longer blocked.', { handle })) }
      : {
          icon: 'block',
          text: t('Block @{handle}', { handle }),
          isDanger: true,
          run: change('block', t('@{handle} is blocked.', { handle })),
        },
  ];
}
