import { signal } from '@preact/signals';
import { execute, type ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutate, type Mutation } from '../../model/mutate.ts';
import { viewer } from '../../model/viewer.ts';
import { participationQuery, leaveThreadMutation, type ThreadInput, type ParticipationQuery } from './participation.generated.ts';
import { updateThreadActivity } from '../../model/posts.ts';

/** A thread's reply controls and participants, and the viewer's role in it. */
export type Participation = NonNullable<ParticipationQuery['post']>;

const participations = signal<Readonly<Record<string, Participation>>>({});
const keyOf = (id: string) => `${viewer.peek()?.handle} ${id}`;

export const participationOf = (id: string): Participation | undefined => participations.value[keyOf(id)];

/** Ignores errors, because the server enforces reply controls anyway. */
export async function loadParticipation(id: string): Promise<void> {
  const key = keyOf(id);
  const response = await execute(participationQuery, { id }).catch(() => undefined);
  if (!response?.post) return;
  participations.value = { ...participations.peek(), [key]: response.post };
  updateThreadActivity(id, { isLocked: response.post.threadLocked });
}

let inFlight = Promise.resolve();

/** Changes reach the server in the order in which they were made. */
export function changeThread<Input extends ThreadInput>(
  mutation: Mutation<object, Input>,
  input: NoInfer<Input>,
  confirmation?: string,
): Promise<void> {
  return (inFlight = inFlight.then(async () => {
    try {
      await mutate(mutation, input);
      if (confirmation) showToast(confirmation);
    } catch (error) {
      showToast((error as ApiError).message);
    }
    await loadParticipation(input.id);
  }));
}

export function leaveThread(id: string): Promise<void> {
  return changeThread(leaveThreadMutation, { id }, t('threads.left'));
}
