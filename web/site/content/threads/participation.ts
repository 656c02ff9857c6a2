import { signal } from '@preact/signals';
import { ask } from '../../../base/api.ts';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { say } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { viewer } from '../../model/viewer.ts';
import type { Mutation } from '../../model/mutate.ts';
import type { ThreadInput, ParticipationQuery } from './participation.generated.ts';
import { participationQuery, leaveThreadMutation } from './participation.generated.ts';

/** How the viewer stands to the thread of a post. */
export type Talk = NonNullable<ParticipationQuery['post']>;

const talks = signal<Readonly<Record<string, Talk>>>({});
const keyOf = (id: string) => `${viewer.peek()?.handle} ${id}`;

export const talkOf = (id: string): Talk | undefined => talks.value[keyOf(id)];

/** Without it one can still write: the server decides. */
export async function readTalk(id: string): Promise<void> {
  const key = keyOf(id);
  const answer = await ask(participationQuery, { id }).catch(() => undefined);
  if (answer?.post) talks.value = { ...talks.peek(), [key]: answer.post };
}

let underWay = Promise.resolve();

/** Changes reach the server in the order in which they were made. */
export function changeTalk<Input extends ThreadInput>(
  mutation: Mutation<object, Input>,
  input: NoInfer<Input>,
  confirmation?: string,
): Promise<void> {
  return (underWay = underWay.then(async () => {
    try {
      await mutate(mutation, input);
      if (confirmation) say(confirmation);
    } catch (error) {
      say((error as ApiError).message);
    }
    await readTalk(input.id);
  }));
}

export function leaveThread(id: string): Promise<void> {
  return changeTalk(leaveThreadMutation, { id }, t('You hear no more of this thread.'));
}
