import { effect, untracked } from '@preact/signals';
import { token, type ApiError } from '../../../base/api.ts';
import { showToast } from '../../../ui/toast.tsx';
import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { newCommandId, mutateOnce } from '../../model/mutate.ts';
import { storePost, postPath, recordReply } from '../../model/posts.ts';
import { upload, uploadAgain, uploadOf } from '../../instance/media/uploads.ts';
import { viewer } from '../../model/viewer.ts';
import { draftsOf, draftOf, type DraftChannel } from '../../model/drafts.ts';
import { pendingPosts, outbox, discardDraft, removePendingPost, markFailed, type PendingPost } from '../../model/outbox.ts';
import { keysOf } from '../../instance/media/draft-images.ts';
import { connection } from '../../../base/live.ts';
import type { Post } from '../../model/fragments.generated.ts';
import { createPostMutation, type CreatePostInput } from '../../model/operations.generated.ts';
// Converts the drafts of earlier versions.
import '../../model/draft-authors.ts';

const retryMs = 3_000;

export function publishDraft(draftKey: string, input: PendingPost['input'], channel: DraftChannel | undefined): void {
  const further = (draftOf(draftKey).further ?? []).flatMap((text) =>
    text.trim() ? { commandId: newCommandId(), text: text.trim() } : [],
  );
  const { pictures = [], scheduledAt } = draftOf(draftKey);
  const pending = { commandId: newCommandId(), author: viewer.peek()!.id, input, channel, further, pictures, scheduledAt };
  pendingPosts.value = [...pendingPosts.peek(), pending];
  discardDraft(draftKey);
  void deliverWithImages(pending);
}

/** Returns undefined until all images have been uploaded. */
export function toCreatePostInput({ input, commandId, pictures = [] }: PendingPost): CreatePostInput | undefined {
  const media = pictures.flatMap(({ key, description }) => {
    const sent = uploadOf(key);
    return sent.state === 'done' ? { id: sent.id, description: description.trim() || undefined } : [];
  });
  return media.length < pictures.length ? undefined : { ...input, commandId, ...(media.length > 0 && { media }) };
}

function fail(pending: PendingPost, reason: string): void {
  markFailed(pending, reason);
  showToast(t('composer.failed'), { text: t('common.show'), href: siteUrl('/') });
}

const unsent = () => outbox.peek().filter(({ refusal }) => refusal === undefined);

async function deliverWithImages(pending: PendingPost): Promise<void> {
  const keys = keysOf(pending);
  await Promise.all(keys.map(upload));
  const rejected = keys.map(uploadOf).find((sent) => sent.state === 'refused');
  if (rejected) fail(pending, rejected.why);
  else await deliver();
}

let isDelivering = false;
/** The command ids of posts whose images were uploaded a second time. */
const reuploaded = new Set<string>();

/** Sends the pending posts in order. A post that is waiting for its images does not delay the others. */
async function deliver(): Promise<void> {
  if (isDelivering) return;
  isDelivering = true;
  for (let pending; (pending = unsent().find(toCreatePostInput));) {
    try {
      if (pending.scheduledAt !== undefined) {
        const { sendScheduled } = await import('../scheduled-posts/send.ts').catch(() => Promise.reject(new Error(t('common.loadFailed'))));
        await sendScheduled(toCreatePostInput(pending)!, pending.scheduledAt);
        removePendingPost(pending.commandId);
        continue;
      }
      const { post: posted } = await mutateOnce(createPostMutation, { input: toCreatePostInput(pending)! });
      advance(pending, posted);
      if (!posted) continue;
      storePost(posted);
      if (posted.inReplyTo) recordReply(posted);
      if (!pending.further?.length) showToast(t('composer.posted'), { text: t('common.view'), href: siteUrl(postPath(posted)) });
    } catch (error) {
      if (token.peek() === null) break;
      const { code, isTransient, message, retryAfterMs = retryMs } = error as ApiError;
      if (isTransient) await new Promise((resolve) => setTimeout(resolve, retryAfterMs));
      else if (code === 'media-not-found' && !reuploaded.has(pending.commandId)) {
        // The server keeps an upload for a day, and a draft may be older.
        reuploaded.add(pending.commandId);
        keysOf(pending).forEach(uploadAgain);
        void deliverWithImages(pending);
      } else fail(pending, message);
    }
  }
  isDelivering = false;
}

/** Replaces a published post with the next one in its thread. This is a single write, so a reload finds exactly one of them. */
function advance({ commandId, author, input, channel, further: [next, ...further] = [] }: PendingPost, posted: Post | null): void {
  if (!next) return removePendingPost(commandId);
  const { visibility, quotePolicy, whoMayAnswer, contentWarning, language } = input;
  const shared = {
    visibility,
    quotePolicy,
    channel: input.channel,
    ...(contentWarning && { contentWarning }),
    ...(language && { language }),
  };
  const following: PendingPost = {
    commandId: next.commandId,
    author,
    input: { ...shared, text: next.text, ...(posted ? { inReplyTo: posted.id } : { whoMayAnswer }) },
    channel,
    further,
    ...(!posted && { refusal: t('composer.parentDeleted') }),
  };
  pendingPosts.value = pendingPosts.peek().map((pending) => (pending.commandId === commandId ? following : pending));
}

// Sending resumes after a reload, a login or a reconnection.
effect(() => {
  const userId = viewer.value?.id;
  if (userId === undefined || connection.value !== 'live') return;
  untracked(() => {
    for (const pending of unsent()) void deliverWithImages(pending);
    for (const key of draftsOf(userId).flatMap(keysOf)) void upload(key);
  });
});
