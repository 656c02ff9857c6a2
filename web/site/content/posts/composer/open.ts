import { signal } from '@preact/signals';
import { draftOf, isEmpty, saveDraft } from '../../../model/drafts.ts';
import { restoreDraft } from '../../../model/outbox.ts';
import type { PendingPost } from '../../../model/outbox.ts';
import { postOf } from '../../../model/posts.ts';
import { viewer } from '../../../model/viewer.ts';
import { go } from '../../../navigation/router.ts';

interface Writing {
  /** The id of the post being replied to. */
  readonly to?: string | undefined;
  /** The key of the draft, if it is not the default for a reply or a new post. */
  readonly about?: string | undefined;
}

/** The state of the composer dialog, or null while it is closed. */
export const writing = signal<Writing | null>(null);

/** Opens the composer dialog. Signed-out visitors are sent to the sign-up page. */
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

/** Opens the composer with a post that the server rejected. */
export function writeAgain(pending: PendingPost): void {
  restoreDraft(pending);
  writing.value = { to: pending.input.inReplyTo ?? undefined, about: pending.commandId };
}

/** Opens the composer to turn the draft of a reply into a standalone post. */
export function writeApart(about: string): void {
  writing.value = { about };
}
