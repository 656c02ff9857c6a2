import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { draftOf, saveDraft, type Draft } from '../../model/drafts.ts';

const hourMs = 3_600_000;

export function ScheduleToggle({ draftKey }: { readonly draftKey: string }) {
  const isOn = draftOf(draftKey).scheduledAt !== undefined;
  const label = t('scheduled.toggle');
  const toggle = () => saveDraft(draftKey, { scheduledAt: isOn ? undefined : suggestTime() });
  return (
    <button class="round-button" type="button" aria-label={label} title={label} aria-pressed={isOn} onClick={toggle}>
      <Icon name="clock" />
    </button>
  );
}

/** A full hour that is at least one hour away. */
export const suggestTime = (): string => new Date(new Date(Date.now() + 2 * hourMs).setMinutes(0, 0, 0)).toISOString();

export function findScheduleProblem({ scheduledAt, further = [] }: Draft): 'thread' | 'past' | undefined {
  if (scheduledAt === undefined) return undefined;
  if (further.length > 0) return 'thread';
  return Date.parse(scheduledAt) > Date.now() ? undefined : 'past';
}
