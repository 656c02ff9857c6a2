import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { t } from '../../base/texts.ts';
import { Dialog } from '../../parts/dialog.tsx';
import { rewrite } from '../data/outbox.ts';
import type { Letter } from '../data/outbox.ts';
import { isThere, postOf } from '../data/posts.ts';
import { viewer } from '../data/viewer.ts';
import { go } from '../router.ts';
import { Composer } from './composer.tsx';
import { PostText } from './post-text.tsx';

interface Writing {
  /** The id of the post that is answered. */
  readonly to?: string | undefined;
  /** Whose draft it is, if not that of the answer or of a new post. */
  readonly about?: string | undefined;
}

/** What is written in the dialog. */
const writing = signal<Writing | null>(null);

/** Opens the dialog to write in. Whoever is signed out is asked to come in first. */
export function write(to?: string): void {
  if (viewer.peek()) writing.value = { to };
  else go('/join');
}

/** Opens it with what was refused. */
export function writeAgain(letter: Letter): void {
  rewrite(letter);
  writing.value = { to: letter.input.inReplyTo, about: letter.commandId };
}

/** Opens it with the draft of an answer, for a post that answers nothing. */
export function writeApart(about: string): void {
  writing.value = { about };
}

export function WritingDialog() {
  if (!writing.value || !viewer.value) return null;
  const { to, about } = writing.value;
  const close = () => (writing.value = null);
  if (to !== undefined) return <Answer to={to} about={about} onClose={close} />;
  return (
    <Dialog title={t('Write a post')} onClose={close}>
      <Composer about={about} isFocused onPosted={close} />
    </Dialog>
  );
}

interface AnswerProps {
  readonly to: string;
  readonly about: string | undefined;
  readonly onClose: () => void;
}

function Answer({ to, about, onClose }: AnswerProps) {
  const [isGone, setGone] = useState(false);
  useEffect(() => {
    // Refused, perhaps because what it answers is no longer there. Nor may it be known yet, after a reload.
    if (about !== undefined) void isThere(to).then((isFound) => setGone(!isFound));
  }, [to, about]);
  const post = postOf(to).value;
  if (isGone) {
    return (
      <Dialog title={t('Write a post')} onClose={onClose}>
        <p class="answered">{t('What you answered is gone. This becomes a post of its own.')}</p>
        <Composer about={about} isFocused onPosted={onClose} />
      </Dialog>
    );
  }
  return (
    <Dialog title={post ? t('Reply to {name}', { name: post.author.name }) : t('Reply')} onClose={onClose}>
      {post && (
        <blockquote class="answered">
          <PostText post={post} />
        </blockquote>
      )}
      <Composer inReplyTo={to} about={about} onApart={writeApart} isFocused onPosted={onClose} />
    </Dialog>
  );
}
