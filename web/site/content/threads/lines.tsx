import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { MenuItem } from '../../../ui/menu.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { toggleRelationship } from '../../graph/relationships/toggle-relationship.ts';
import { cachedPost } from '../../model/posts.ts';
import type { Line } from './thread.ts';
import { PostRow } from '../posts/post.tsx';
import { NewMark } from './new-mark.tsx';
import { changeThread } from './participation.ts';
import { unhideReplyMutation, hideReplyMutation, hideRepliesOfMutation } from './operations.generated.ts';
import { lazy } from '../../../ui/lazy.tsx';
import { idOfShown } from '../../model/users.ts';

const RemovedPostById = lazy(async () => (await import('../removals/pages.tsx')).RemovedPostById);

interface LineRowProps {
  readonly line: Line;
  /** Whether the next line is a reply to this one. */
  readonly joins: boolean;
  /** Whether the parent is clear from the layout. */
  readonly isParentClear: boolean;
  readonly isNew: boolean;
}

/** A post in a thread, or a placeholder if it is deleted, hidden or unavailable. */
export function LineRow({ line, joins, isParentClear, isNew }: LineRowProps) {
  const [isOpen, setOpen] = useState(false);
  const { id, hidden, absent, removedPost } = line;
  return (
    <div data-line={id}>
      {isNew && <NewMark />}
      {(absent || hidden) && (
        <Placeholder line={line}>
          {(!absent || removedPost) && (
            <button class="button small" type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
              {isOpen ? t('common.close') : t('common.show')}
            </button>
          )}
        </Placeholder>
      )}
      {removedPost && isOpen && <RemovedPostById id={id} />}
      {!absent && (!hidden || isOpen) && (
        <PostRow id={id} joins={joins ? 'joins-below' : ''} isInThread={isParentClear} more={() => lineMenuItems(line)} />
      )}
    </div>
  );
}

export function Placeholder({ line, children }: { readonly line: Line; readonly children?: ComponentChildren }) {
  const { id, deleted, hidden, removedPost, viewerMayUnhide } = line;
  const label = hidden ? t('threads.hiddenReply') : t('threads.unavailablePost');
  return (
    <p class="thread-gap">
      <Icon name={deleted ? 'trash' : 'mute'} />
      <span>{removedPost ? t('removals.done') : deleted ? t('threads.deletedPost') : label}</span>
      {viewerMayUnhide && (
        <button class="button small" type="button" onClick={() => void changeThread(unhideReplyMutation, { id })}>
          {t('threads.unhide')}
        </button>
      )}
      {children}
    </p>
  );
}

export function lineMenuItems({ id, hidden, viewerMayHide }: Line): MenuItem[] {
  const handle = cachedPost(id).peek()?.author.handle;
  if (!viewerMayHide || hidden || handle === undefined) return [];
  return [
    {
      icon: 'quiet',
      text: t('threads.hide'),
      run: () => void changeThread(hideReplyMutation, { id }, t('threads.hidden')),
    },
    { icon: 'block', text: t('threads.blockAndHide'), isDanger: true, run: () => void blockAndHideReplies(handle) },
  ];
}

async function blockAndHideReplies(handle: string): Promise<void> {
  if (!(await toggleRelationship('block', handle))) return;
  try {
    while ((await mutateOnce(hideRepliesOfMutation, { handle: idOfShown(handle) })).count > 0);
    showToast(t('blocks.done', { handle }));
  } catch (error) {
    showToast((error as ApiError).message);
  }
}
