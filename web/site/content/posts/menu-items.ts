import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import type { MenuItem } from '../../../ui/menu.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { isPinned, setPinned } from '../pins/pins.ts';
import { postPath } from '../../model/posts.ts';
import { isViewer, viewer } from '../../model/viewer.ts';
import { route } from '../../navigation/router.ts';
import { copyToClipboard } from '../../components/clipboard.ts';
import { moderatorItems } from '../../identity/roles/role.ts';
import { openPostDialog } from './open-dialog.ts';
import { openReportDialog } from '../../model/report-target.ts';
import { relationshipMenuItems } from '../../graph/relationships/menu-items.ts';
import type { Post } from '../../model/fragments.generated.ts';
import { managerItems } from '../channels/menu-items.ts';
import { mustJoin } from '../channels/membership.ts';
import { mentionRangesOf } from '../../model/mentions.ts';
import { idOfShown } from '../../model/users.ts';

/**
 * Offers "Mute thread" if the post alone shows that the viewer is a participant. The thread page loads all participants and has its own
 * button.
 */
export function leaveThreadItems({ id, isReply, replyCount, author, inReplyTo, text }: Post): readonly MenuItem[] {
  const mentioned = mentionRangesOf({ id, text })?.map(({ user }) => user.handle) ?? [];
  const isParticipant =
    route.peek().path === '/notifications' || [author.handle, inReplyTo?.author.handle ?? '', ...mentioned].some(isViewer);
  const canLeave = isParticipant && (isReply || replyCount > 0);
  const mute = () =>
    import('../threads/participation.ts').then(
      ({ leaveThread }) => leaveThread(id),
      () => showToast(t('common.loadFailed')),
    );
  return canLeave ? [{ icon: 'mute', text: t('threads.leave'), run: () => void mute() }] : [];
}

export function postMenuItems(post: Post): readonly MenuItem[] {
  const { id: authorId, handle } = post.author;
  const link: MenuItem = {
    icon: 'link',
    text: t('common.copyLink'),
    run: () => void copyToClipboard(new URL(siteUrl(postPath(post)), location.origin).href),
  };
  if (!viewer.peek()) return [link, ...originalItems(post)];
  if (viewer.peek()!.id === authorId) {
    const isOn = isPinned(post);
    const edit: MenuItem = { icon: 'feather', text: t('common.edit'), run: () => openPostDialog('edit', post.id) };
    const removePreview: MenuItem = { icon: 'close', text: t('linkPreviews.remove'), run: () => openPostDialog('removePreview', post.id) };
    const closePoll: MenuItem = { icon: 'poll', text: t('polls.close'), run: () => openPostDialog('closePoll', post.id) };
    const pin: MenuItem = { icon: 'pin', text: isOn ? t('posts.unpin') : t('posts.pin'), run: () => void setPinned(post.id, !isOn) };
    return [
      link,
      ...(mustJoin(post) ? [] : [edit]),
      ...(post.poll && !post.poll.ended ? [closePoll] : []),
      ...(post.linkPreview ? [removePreview] : []),
      ...quoteItems(post),
      ...(post.channel ? managerItems(post) : [pin]),
      { icon: 'trash', text: t('common.delete'), isDanger: true, run: () => openPostDialog('delete', post.id) },
    ];
  }
  return [
    link,
    ...originalItems(post),
    ...quoteItems(post),
    ...managerItems(post),
    // The handle may have passed to someone else since the post was loaded.
    ...(idOfShown(handle) === authorId ? relationshipMenuItems(handle) : []),
    ...moderatorItems(authorId, post.id),
    {
      icon: 'flag',
      text: t('reports.report'),
      run: () => openReportDialog({ postId: post.id, author: handle, userId: authorId }, t('reports.post', { handle })),
    },
  ];
}

function originalItems({ remote }: Post): readonly MenuItem[] {
  return remote ? [{ icon: 'globe', text: t('fediverse.openOriginal'), run: () => void open(remote.url, '_blank', 'noreferrer') }] : [];
}

function quoteItems({ id, author, visibility, channel, quote }: Post): readonly MenuItem[] {
  const { handle } = viewer.peek()!;
  const items: MenuItem[] = [];
  if (visibility !== 'FOLLOWERS' && !channel && author.handle === handle)
    items.push(
      { icon: 'search', text: t('quotes.title'), run: () => openPostDialog('quotes', id) },
      { icon: 'quote', text: t('quotePolicy.title'), run: () => openPostDialog('quotePolicy', id) },
    );
  if (quote?.post?.author.handle === handle)
    items.push({ icon: 'close', text: t('quotes.revoke'), run: () => openPostDialog('revoke', id) });
  return items;
}
