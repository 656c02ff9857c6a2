import { batch, computed, signal } from '@preact/signals';
import { ApiError } from '../../../base/api.ts';
import { connection } from '../../../base/live.ts';
import { storedSignal } from '../../../base/storage.ts';
import { newCommandId, mutateOnce } from '../../model/mutate.ts';
import { draftOf, isDraftEmpty, saveDraft } from '../../model/drafts.ts';
import { hasUnsentDrafts, discardDraft } from '../../model/outbox.ts';
import { upload, uploadAgain, uploadOf } from '../../instance/media/uploads.ts';
import { lastViewer, viewer } from '../../model/viewer.ts';
import { sendMessageMutation, type Message } from './operations.generated.ts';
// Converts the drafts of earlier versions.
import '../../model/draft-authors.ts';

// An unsent message is stored as a draft under its `commandId`. It therefore survives a reload with its images, is delivered once, and is
// discarded on logout.

export interface Unsent {
  readonly commandId: string;
  /** The user's id. */
  readonly author: string;
  readonly conversationId: string;
  /** The recipients, if the conversation may not exist yet. */
  readonly to: readonly string[] | undefined;
  /** The members on the screen when the user pressed Send. The server refuses the message if someone has joined since. */
  readonly shownMembers?: readonly string[];
  /** The number of the preceding message. */
  readonly after: string;
  readonly refusal?: string | undefined;
}

const retryMs = 3_000;
const all = storedSignal<readonly Unsent[]>('unsent messages', []);

export const unsent = computed(() =>
  all.value.filter(({ author, commandId }) => author === viewer.value?.id && !isDraftEmpty(draftOf(commandId))),
);

/** The last message that the server accepted. */
export const lastSent = signal<{ readonly conversationId: string; readonly message: Message } | undefined>(undefined);

/** Sends the draft that is stored under the conversation's id. */
export function sendDraft(where: Pick<Unsent, 'conversationId' | 'to' | 'shownMembers' | 'after'>): void {
  const commandId = newCommandId();
  batch(() => {
    saveDraft(commandId, draftOf(where.conversationId));
    discardDraft(where.conversationId);
    all.value = [...all.peek(), { ...where, commandId, author: viewer.peek()!.id }];
  });
  void deliverAll();
}

export function sendAgain(pending: Unsent, shownMembers: readonly string[]): void {
  // The server may have expired the uploads.
  for (const { key } of draftOf(pending.commandId).pictures ?? []) uploadAgain(key);
  update(pending, { refusal: undefined, shownMembers });
  void deliverAll();
}

export function discardUnsent({ commandId }: Unsent): void {
  all.value = all.peek().filter((other) => other.commandId !== commandId);
  discardDraft(commandId);
}

function update({ commandId }: Unsent, changes: Partial<Unsent>): void {
  all.value = all.peek().map((other) => (other.commandId === commandId ? { ...other, ...changes } : other));
}

let isDelivering = false;

export async function deliverAll(): Promise<void> {
  if (isDelivering) return;
  isDelivering = true;
  for (let next; (next = unsent.peek().find(({ refusal }) => refusal === undefined));) {
    try {
      await deliver(next);
    } catch (error) {
      if ((error as ApiError).isTransient) await new Promise((resolve) => setTimeout(resolve, retryMs));
      else update(next, { refusal: (error as ApiError).message });
    }
  }
  isDelivering = false;
}

async function deliver(pending: Unsent): Promise<void> {
  const { commandId, conversationId, to, shownMembers = null } = pending;
  const { text, pictures = [] } = draftOf(commandId);
  await Promise.all(pictures.map(({ key }) => upload(key)));
  // Another user may have logged in during the upload.
  if (!unsent.peek().includes(pending)) return;
  const media = pictures.flatMap(({ key, description }) => {
    const sent = uploadOf(key);
    if (sent.state === 'refused') throw new ApiError(sent.why, 'BAD_USER_INPUT');
    return sent.state === 'done' ? { id: sent.id, description } : [];
  });
  if (media.length < pictures.length) return;
  const input = { ...(to ? { to, newGroup: true } : { conversationId, shownMembers }), text: text.trim(), media, commandId };
  const { message } = await mutateOnce(sendMessageMutation, { input });
  batch(() => {
    if (message) lastSent.value = { conversationId, message };
    discardUnsent(pending);
  });
}

// Earlier versions stored the author's handle instead of their id.
lastViewer.subscribe((user) => {
  if (all.peek().some(({ author }) => author === user?.handle))
    all.value = all.peek().map((pending) => (pending.author === user!.handle ? { ...pending, author: user!.id } : pending));
});

// Logging out must also remove the stored recipients.
viewer.subscribe((me) => {
  if (me === null) all.value = all.peek().filter(({ author }) => hasUnsentDrafts(author));
});

// Delivery is not triggered by changes to the stored list, because every open tab would then send each new message.
for (const trigger of [viewer, connection]) trigger.subscribe(() => void deliverAll());
