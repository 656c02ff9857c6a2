import { signal } from '@preact/signals';
import { draftOf, isEmpty, saveDraft } from '../../../model/drafts.ts';
import { restoreDraft } from '../../../model/outbox.ts';
import type { PendingPost } from '../../../model/outbox.ts';
import { postOf } from '../../../model/posts.ts';
import { viewer } from '../../../model/viewer.ts';
import { go } from '../../../navigation/router.ts';

interface Writing {
  /** The id of the post that is answered. */
  readonly to?: string | undefined;
  /** Whose draft it is, if not that of the answer or of a new post. */
  readonly about?: string | undefined;
}

/** What is written in the dialog. */
export const writing = signal<Writing | null>(null);

/** Opens the dialog to write in. Whoever is signed out is asked to come in first. */
export function write(to?: string): void {
  if (viewer.peek()) writing.value = { to };
  else go('/join');
}

export function writeQuote(quote: string): void {
  const about = `quote ${quote}`;
  // A public quote would carry an unlisted post into the public timeline.
  saveDraft(about, { quote, ...(isEmpty(draftOf(about)) && { isUnlisted: postOf(quote).peek()?.visibility === 'UNLISTED' }) });
  writing.value = { about };
}

/** Opens it with what was refused. */
export function writeAgain(pending: PendingPost): void {
  restoreDraft(pending);
  writing.value = { to: pending.input.inReplyTo ?? undefined, about: pending.commandId };
}

/** Opens it with the draft of an answer, for a post that answers nothing. */
export function writeApart(about: string): void {
  writing.value = { about };
}
