import { effect, untracked } from '@preact/signals';
import { ApiError, token } from '../../../base/api.ts';
import { say } from '../../../ui/toast.tsx';
import { to } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { newCommandId, send } from '../../model/mutate.ts';
import { keepPost, pathOfPost, takeAnswer } from '../../model/posts.ts';
import { upload, uploadAgain, uploadOf } from '../../instance/media/uploads.ts';
import { viewer } from '../../model/viewer.ts';
import { draftsOf, draftOf } from '../../model/drafts.ts';
import { letters, outbox, throwAway, drop, holdBack } from '../../model/outbox.ts';
import { keysOf } from '../../instance/media/draft-pictures.ts';
import type { Letter } from '../../model/outbox.ts';
import { connection } from '../../../base/live.ts';
import type { CreatePostInput } from '../../model/operations.generated.ts';
import type { Post } from '../../model/fragments.generated.ts';
import { createPostMutation } from '../../model/operations.generated.ts';

const retryMs = 3_000;

export function post(about: string, input: Letter['input']): void {
  const further = (draftOf(about).further ?? []).flatMap((text) => (text.trim() ? { commandId: newCommandId(), text: text.trim() } : []));
  const letter = { commandId: newCommandId(), author: viewer.peek()!.handle, input, further, pictures: draftOf(about).pictures ?? [] };
  letters.value = [...letters.peek(), letter];
  throwAway(about);
  void deliverWithPictures(letter);
}

/** What `createPost` takes. Undefined as long as the server does not have all of the pictures. */
export function inputOf({ input, commandId, pictures = [] }: Letter): CreatePostInput | undefined {
  const media = pictures.flatMap(({ key, description }) => {
    const sent = uploadOf(key);
    return sent.state === 'done' ? { id: sent.id, description: description.trim() || undefined } : [];
  });
  return media.length < pictures.length ? undefined : { ...input, commandId, ...(media.length > 0 && { media }) };
}

function refuse(letter: Letter, why: string): void {
  holdBack(letter, why);
  say(t('Not posted. What you wrote is kept.'), { text: t('Show'), href: to('/') });
}

const unsent = () => outbox.peek().filter(({ refusal }) => refusal === undefined);

async function deliverWithPictures(letter: Letter): Promise<void> {
  const keys = keysOf(letter);
  await Promise.all(keys.map(upload));
  const refused = keys.map(uploadOf).find((sent) => sent.state === 'refused');
  if (refused) refuse(letter, refused.why);
  else await deliver();
}

let isDelivering = false;
/** Letters whose pictures were sent a second time. */
const renewed = new Set<string>();

/** Sends what waits, in order, until all is posted or refused. A letter that waits for its pictures holds up no other. */
async function deliver(): Promise<void> {
  if (isDelivering) return;
  isDelivering = true;
  for (let letter; (letter = unsent().find(inputOf));) {
    try {
      const { post: posted } = await send(createPostMutation, { input: inputOf(letter)! });
      advance(letter, posted);
      if (!posted) continue;
      keepPost(posted);
      if (posted.inReplyTo) takeAnswer(posted);
      if (!letter.further?.length) say(t('Posted.'), { text: t('View'), href: to(pathOfPost(posted)) });
    } catch (error) {
      if (token.peek() === null) break;
      const { code, isPassing, message, retryAfterMs = retryMs } = error as ApiError;
      if (isPassing) await new Promise((resolve) => setTimeout(resolve, retryAfterMs));
      else if (code === 'media-not-found' && !renewed.has(letter.commandId)) {
        // The server keeps an upload for a day, and a draft may be older.
        renewed.add(letter.commandId);
        keysOf(letter).forEach(uploadAgain);
        void deliverWithPictures(letter);
      } else refuse(letter, message);
    }
  }
  isDelivering = false;
}

/** The next post of a thread takes the place of the one that is posted. That is one write: a reload finds either. */
function advance({ commandId, author, input, further: [next, ...further] = [] }: Letter, posted: Post | null): void {
  if (!next) return drop(commandId);
  const { visibility, contentWarning, language } = input;
  const shared = { visibility, ...(contentWarning && { contentWarning }), ...(language && { language }) };
  const following: Letter = {
    commandId: next.commandId,
    author,
    input: { ...shared, text: next.text, ...(posted && { inReplyTo: posted.id }) },
    further,
    ...(!posted && { refusal: t('What you answered is gone. This becomes a post of its own.') }),
  };
  letters.value = letters.peek().map((letter) => (letter.commandId === commandId ? following : letter));
}

// After a reload, a log-in, or a break of the connection.
effect(() => {
  const handle = viewer.value?.handle;
  if (handle === undefined || connection.value !== 'live') return;
  untracked(() => {
    for (const letter of unsent()) void deliverWithPictures(letter);
    for (const key of draftsOf(handle).flatMap(keysOf)) void upload(key);
  });
});
