import { effect, untracked } from '@preact/signals';
import { token } from '../../../base/api.ts';
import type { ApiError } from '../../../base/api.ts';
import { showToast } from '../../../ui/toast.tsx';
import { to } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { newCommandId, send } from '../../model/mutate.ts';
import { storePost, pathOfPost, recordReply } from '../../model/posts.ts';
import { upload, uploadAgain, uploadOf } from '../../instance/media/uploads.ts';
import { viewer } from '../../model/viewer.ts';
import { draftsOf, draftOf } from '../../model/drafts.ts';
import { pendingPosts, outbox, discardDraft, drop, markFailed } from '../../model/outbox.ts';
import { keysOf } from '../../instance/media/draft-pictures.ts';
import type { PendingPost } from '../../model/outbox.ts';
import { connection } from '../../../base/live.ts';
import type { CreatePostInput } from '../../model/operations.generated.ts';
import type { Post } from '../../model/fragments.generated.ts';
import { createPostMutation } from '../../model/operations.generated.ts';

const retryMs = 3_000;

export function publishDraft(about: string, input: PendingPost['input']): void {
  const further = (draftOf(about).further ?? []).flatMap((text) => (text.trim() ? { commandId: newCommandId(), text: text.trim() } : []));
  const pending = { commandId: newCommandId(), author: viewer.peek()!.handle, input, further, pictures: draftOf(about).pictures ?? [] };
  pendingPosts.value = [...pendingPosts.peek(), pending];
  discardDraft(about);
  void deliverWithPictures(pending);
}

/** What `createPost` takes. Undefined as long as the server does not have all of the pictures. */
export function inputOf({ input, commandId, pictures = [] }: PendingPost): CreatePostInput | undefined {
  const media = pictures.flatMap(({ key, description }) => {
    const sent = uploadOf(key);
    return sent.state === 'done' ? { id: sent.id, description: description.trim() || undefined } : [];
  });
  return media.length < pictures.length ? undefined : { ...input, commandId, ...(media.length > 0 && { media }) };
}

function refuse(pending: PendingPost, why: string): void {
  markFailed(pending, why);
  showToast(t('Not posted. What you wrote is kept.'), { text: t('Show'), href: to('/') });
}

const unsent = () => outbox.peek().filter(({ refusal }) => refusal === undefined);

async function deliverWithPictures(pending: PendingPost): Promise<void> {
  const keys = keysOf(pending);
  await Promise.all(keys.map(upload));
  const refused = keys.map(uploadOf).find((sent) => sent.state === 'refused');
  if (refused) refuse(pending, refused.why);
  else await deliver();
}

let isDelivering = false;
/** Letters whose pictures were sent a second time. */
const renewed = new Set<string>();

/** Sends what waits, in order, until all is posted or refused. A letter that waits for its pictures holds up no other. */
async function deliver(): Promise<void> {
  if (isDelivering) return;
  isDelivering = true;
  for (let pending; (pending = unsent().find(inputOf));) {
    try {
      const { post: posted } = await send(createPostMutation, { input: inputOf(pending)! });
      advance(pending, posted);
      if (!posted) continue;
      storePost(posted);
      if (posted.inReplyTo) recordReply(posted);
      if (!pending.further?.length) showToast(t('Posted.'), { text: t('View'), href: to(pathOfPost(posted)) });
    } catch (error) {
      if (token.peek() === null) break;
      const { code, isTransient, message, retryAfterMs = retryMs } = error as ApiError;
      if (isTransient) await new Promise((resolve) => setTimeout(resolve, retryAfterMs));
      else if (code === 'media-not-found' && !renewed.has(pending.commandId)) {
        // The server keeps an upload for a day, and a draft may be older.
        renewed.add(pending.commandId);
        keysOf(pending).forEach(uploadAgain);
        void deliverWithPictures(pending);
      } else refuse(pending, message);
    }
  }
  isDelivering = false;
}

/** The next post of a thread takes the place of the one that is posted. That is one write: a reload finds either. */
function advance({ commandId, author, input, further: [next, ...further] = [] }: PendingPost, posted: Post | null): void {
  if (!next) return drop(commandId);
  const { visibility, contentWarning, language } = input;
  const shared = { visibility, ...(contentWarning && { contentWarning }), ...(language && { language }) };
  const following: PendingPost = {
    commandId: next.commandId,
    author,
    input: { ...shared, text: next.text, ...(posted && { inReplyTo: posted.id }) },
    further,
    ...(!posted && { refusal: t('What you answered is gone. This becomes a post of its own.') }),
  };
  pendingPosts.value = pendingPosts.peek().map((pending) => (pending.commandId === commandId ? following : pending));
}

// After a reload, a log-in, or a break of the connection.
effect(() => {
  const handle = viewer.value?.handle;
  if (handle === undefined || connection.value !== 'live') return;
  untracked(() => {
    for (const pending of unsent()) void deliverWithPictures(pending);
    for (const key of draftsOf(handle).flatMap(keysOf)) void upload(key);
  });
});
