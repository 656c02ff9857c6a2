import { signal } from '@preact/signals';
import { ask } from '../../../base/api.ts';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { say } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { viewer } from '../../model/viewer.ts';
import { changes, talkQuery } from './documents.ts';
import type { WhoMayAnswer } from '../../model/types.ts';

/** How the viewer stands to the thread of a post. */
export interface Talk {
  readonly whoMayAnswer: WhoMayAnswer;
  readonly viewerMayAnswer: boolean;
  readonly viewerBeganThread: boolean;
  readonly viewerLeftThread: boolean;
  readonly viewerInThread: boolean;
  readonly othersInTalk: readonly { readonly id: string; readonly handle: string }[];
}

const talks = signal<Readonly<Record<string, Talk>>>({});
const keyOf = (id: string) => `${viewer.peek()?.handle} ${id}`;

export const talkOf = (id: string): Talk | undefined => talks.value[keyOf(id)];

/** Without it one can still write: the server decides. */
export async function readTalk(id: string): Promise<void> {
  const key = keyOf(id);
  const answer = await ask<{ post: Talk | null }>(talkQuery, { id }).catch(() => undefined);
  if (answer?.post) talks.value = { ...talks.peek(), [key]: answer.post };
}

const done: Partial<Record<keyof typeof changes, string>> = {
  leave: t('You hear no more of this thread.'),
  hide: t('Hidden. Anybody can still open it.'),
};

let underWay = Promise.resolve();

/** Changes reach the server in the order in which they were made. */
export function changeTalk(change: keyof typeof changes, id: string, more: object = {}): Promise<void> {
  return (underWay = underWay.then(async () => {
    try {
      await mutate(changes[change], { id, ...more });
      if (done[change]) say(done[change]);
    } catch (error) {
      say((error as ApiError).message);
    }
    await readTalk(id);
  }));
}
