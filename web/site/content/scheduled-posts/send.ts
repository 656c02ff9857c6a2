import { signal } from '@preact/signals';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { fullTime } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import type { CreatePostInput } from '../../model/operations.generated.ts';
import { schedulePostMutation } from './operations.generated.ts';

/** Counts the posts that this tab has scheduled, so that an open list reloads. */
export const scheduledCount = signal(0);

export async function sendScheduled(input: CreatePostInput, scheduledAt: string): Promise<void> {
  await mutateOnce(schedulePostMutation, { input, scheduledAt });
  scheduledCount.value += 1;
  showToast(t('scheduled.done', { time: fullTime(scheduledAt) }), { text: t('common.view'), href: siteUrl('/scheduled') });
}
