import { computed } from '@preact/signals';
import { storedSignal } from '../../base/storage.ts';
import { viewer } from './viewer.ts';
import { emptyDraft, drafts, draftOf, saveDraft, isDraftEmpty, draftsOf, type Attachment, type DraftChannel } from './drafts.ts';
import type { CreatePostInput } from './operations.generated.ts';

/** A post that the server has not accepted yet. It keeps its `commandId`, so a retry after a lost response or a reload posts nothing twice. */
export interface PendingPost {
  readonly commandId: string;
  /** The user's id. */
  readonly author: string;
  readonly input: Omit<CreatePostInput, 'commandId' | 'media'>;
  /** Describes the channel in `input`. */
  readonly channel?: DraftChannel | undefined;
  readonly pictures?: readonly Attachment[];
  readonly scheduledAt?: string | undefined;
  /** The rest of a thread. The command ids are assigned in advance, so that two tabs cannot post duplicates. */
  readonly further?: readonly { readonly commandId: string; readonly text: string }[];
  /** Why the post failed. The author can then edit or discard it. */
  readonly refusal?: string;
}
export const pendingPosts = storedSignal<readonly PendingPost[]>('outbox', []);

/** The viewer's pending posts. */
export const outbox = computed(() => pendingPosts.value.filter(({ author }) => author === viewer.value?.id));

/** Copies a failed post into a draft of its own, so that other drafts are not overwritten. */
export function restoreDraft({ commandId, input, channel, scheduledAt, further = [], pictures = [] }: PendingPost): void {
  const { text, contentWarning = null, visibility, whoMayAnswer, without } = input;
  if (isDraftEmpty(draftOf(commandId)))
    saveDraft(commandId, {
      quote: input.quote ?? undefined,
      quotePolicy: input.quotePolicy ?? undefined,
      poll: input.poll ?? undefined,
      further: further.map((next) => next.text),
      text,
      channel,
      scheduledAt,
      pictures,
      whoMayAnswer: whoMayAnswer ?? undefined,
      without: without ?? undefined,
      warning: contentWarning,
      isUnlisted: visibility === 'UNLISTED',
      isForFollowers: visibility === 'FOLLOWERS',
    });
}

/** Also discards the pending post that the draft was restored from. */
export function discardDraft(draftKey: string): void {
  saveDraft(draftKey, emptyDraft);
  removePendingPost(draftKey);
}

export function removePendingPost(commandId: string): void {
  pendingPosts.value = pendingPosts.peek().filter((pending) => pending.commandId !== commandId);
}

/** Whether this browser holds drafts or pending posts of the user, which its next user could read. */
export function hasUnsentDrafts(userId: string): boolean {
  return pendingPosts.value.some(({ author }) => author === userId) || !draftsOf(userId).every(isDraftEmpty);
}

export function discardAllDrafts(userId: string): void {
  pendingPosts.value = pendingPosts.peek().filter(({ author }) => author !== userId);
  drafts.value = Object.fromEntries(Object.entries(drafts.peek()).filter(([key]) => !key.startsWith(`${userId} `)));
}

/** Stops sending a post, and leaves it for the author to edit or discard. */
export function markFailed({ commandId }: PendingPost, refusal: string): void {
  pendingPosts.value = pendingPosts.peek().map((other) => (other.commandId === commandId ? { ...other, refusal } : other));
}
