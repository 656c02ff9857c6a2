import { batch, computed, signal } from '@preact/signals';
import { ApiError } from '../../../base/api.ts';
import { connection } from '../../../base/live.ts';
import { stored } from '../../../base/storage.ts';
import { newCommandId, send } from '../../model/mutate.ts';
import { draftOf, isEmpty, saveDraft } from '../../model/drafts.ts';
import { hasUnsentDrafts, discardDraft } from '../../model/outbox.ts';
import { upload, uploadAgain, uploadOf } from '../../instance/media/uploads.ts';
import { viewer } from '../../model/viewer.ts';
import type { Message } from './operations.generated.ts';
import { sendMessageMutation } from './operations.generated.ts';

// A message that is on its way stays a draft, under its `commandId`. So it survives a reload with its pictures, arrives once, and goes with a log-out.

export interface Unsent {
  readonly commandId: string;
  readonly author: string;
  readonly conversationId: string;
  /** For a conversation that may not have begun. */
  readonly to: readonly string[] | undefined;
  /** The number of the last message before it. */
  readonly after: string;
  readonly refusal?: string | undefined;
}

const retryMs = 3_000;
const all = stored<readonly Unsent[]>('unsent messages', []);

export const unsent = computed(() =>
  all.value.filter(({ author, commandId }) => author === viewer.value?.handle && !isEmpty(draftOf(commandId))),
);

/** The last one that the server has taken. */
export const taken = signal<{ readonly conversationId: string; readonly message: Message } | undefined>(undefined);

/** The draft of a conversation is kept under its id. */
export function sendDraft(where: Pick<Unsent, 'conversationId' | 'to' | 'after'>): void {
  const commandId = newCommandId();
  batch(() => {
    saveDraft(commandId, draftOf(where.conversationId));
    discardDraft(where.conversationId);
    all.value = [...all.peek(), { ...where, commandId, author: viewer.peek()!.handle }];
  });
  void deliverAll();
}

export function sendAgain(one: Unsent): void {
  // The server may have dropped them meanwhile.
  for (const { key } of draftOf(one.commandId).pictures ?? []) uploadAgain(key);
  setRefusal(one, undefined);
  void deliverAll();
}

export function forget({ commandId }: Unsent): void {
  all.value = all.peek().filter((other) => other.commandId !== commandId);
  discardDraft(commandId);
}

function setRefusal({ commandId }: Unsent, refusal: string | undefined): void {
  all.value = all.peek().map((other) => (other.commandId === commandId ? { ...other, refusal } : other));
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
      else setRefusal(next, (error as ApiError).message);
    }
  }
  isDelivering = false;
}

async function deliver(one: Unsent): Promise<void> {
  const { commandId, conversationId, to } = one;
  const { text, pictures = [] } = draftOf(commandId);
  await Promise.all(pictures.map(({ key }) => upload(key)));
  // Somebody else may have logged in meanwhile.
  if (!unsent.peek().includes(one)) return;
  const media = pictures.flatMap(({ key, description }) => {
    const sent = uploadOf(key);
    if (sent.state === 'refused') throw new ApiError(sent.why, 'BAD_USER_INPUT');
    return sent.state === 'done' ? { id: sent.id, description } : [];
  });
  if (media.length < pictures.length) return;
  const input = { ...(to ? { to } : { conversationId }), text: text.trim(), media, commandId };
  const { message } = await send(sendMessageMutation, { input });
  batch(() => {
    if (message) taken.value = { conversationId, message };
    forget(one);
  });
}

// After a log-out, the browser does not keep to whom one wanted to write.
viewer.subscribe((me) => {
  if (me === null) all.value = all.peek().filter(({ author }) => hasUnsentDrafts(author));
});

// Every tab loads this module. If each reacted to the shared list, they would all send each new message at once.
for (const trigger of [viewer, connection]) trigger.subscribe(() => void deliverAll());
