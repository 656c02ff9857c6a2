import { signal } from '@preact/signals';
import { draftOf, isDraftEmpty, saveDraft, type DraftChannel } from '../../../model/drafts.ts';
import { restoreDraft, type PendingPost } from '../../../model/outbox.ts';
import { cachedPost } from '../../../model/posts.ts';
import { viewer } from '../../../model/viewer.ts';
import { navigate } from '../../../navigation/router.ts';

interface ComposerState {
  /** The id of the post being replied to. */
  readonly to?: string | undefined;
  /** The key of the draft, if it is not the default for a reply or a new post. */
  readonly draftKey?: string | undefined;
  readonly channel?: DraftChannel | undefined;
}

/** The channel whose page is open, if the viewer can post in it. A new post then goes there. */
export const channelInView = signal<DraftChannel | undefined>(undefined);

/** The state of the composer dialog, or null while it is closed. */
export const composerState = signal<ComposerState | null>(null);

/** Opens the composer dialog. Logged-out visitors are sent to the sign-up page. */
export function openComposer(to?: string): void {
  if (viewer.peek()) composerState.value = { to, channel: channelInView.peek() };
  else navigate('/join');
}

export function composeQuote(quote: string): void {
  const draftKey = `quote ${quote}`;
  // A public quote would carry an unlisted post into the public timeline.
  saveDraft(draftKey, {
    quote,
    ...(isDraftEmpty(draftOf(draftKey)) && { isUnlisted: cachedPost(quote).peek()?.visibility === 'UNLISTED' }),
  });
  composerState.value = { draftKey };
}

/** Opens the composer with a post that the server rejected. */
export function editFailedPost(pending: PendingPost): void {
  restoreDraft(pending);
  composerState.value = { to: pending.input.inReplyTo ?? undefined, draftKey: pending.commandId };
}

/** Opens the composer to turn the draft of a reply into a standalone post. */
export function composeDetached(draftKey: string): void {
  composerState.value = { draftKey };
}
