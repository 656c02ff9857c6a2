import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import type { MenuItem } from '../../../ui/menu.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { send } from '../../model/mutate.ts';
import { relate } from '../../graph/relationships/relate.ts';
import { postOf } from '../../model/posts.ts';
import type { Line } from './thread.ts';
import { PostRow } from '../posts/post.tsx';
import { changeThread } from './participation.ts';
import { unhideReplyMutation, hideReplyMutation, hideRepliesOfMutation } from './operations.generated.ts';

interface LineRowProps {
  readonly line: Line;
  /** The next line answers it. */
  readonly joins: boolean;
  /** Whom it answers is plain from where it stands. */
  readonly isPlain: boolean;
}

/** A post of a thread, or the line that stands for it. */
export function LineRow({ line, joins, isPlain }: LineRowProps) {
  const [isOpen, setOpen] = useState(false);
  const { id, hidden, absent } = line;
  return (
    <div data-line={id}>
      {(absent || hidden) && (
        <Gap line={line}>
          {!absent && (
            <button class="button small" type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
              {isOpen ? t('common.close') : t('common.show')}
            </button>
          )}
        </Gap>
      )}
      {!absent && (!hidden || isOpen) && (
        <PostRow id={id} joins={joins ? 'joins-below' : ''} isInThread={isPlain} more={() => menuOfLine(line)} />
      )}
    </div>
  );
}

export function Gap({ line, children }: { readonly line: Line; readonly children?: ComponentChildren }) {
  const { id, deleted, hidden, viewerMayUnhide } = line;
  const unseen = hidden ? t('threads.hiddenReply') : t('threads.unavailablePost');
  return (
    <p class="thread-gap">
      <Icon name={deleted ? 'trash' : 'mute'} />
      <span>{deleted ? t('threads.deletedPost') : unseen}</span>
      {viewerMayUnhide && (
        <button class="button small" type="button" onClick={() => void changeThread(unhideReplyMutation, { id })}>
          {t('threads.unhide')}
        </button>
      )}
      {children}
    </p>
  );
}

export function menuOfLine({ id, hidden, viewerMayHide }: Line): MenuItem[] {
  const handle = postOf(id).peek()?.author.handle;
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
  if (!(await relate('block', handle))) return;
  try {
    while ((await send(hideRepliesOfMutation, { handle })).count > 0);
    showToast(t('blocks.done', { handle }));
  } catch (error) {
    showToast((error as ApiError).message);
  }
}
