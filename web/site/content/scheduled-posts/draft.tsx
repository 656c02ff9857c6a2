import { t } from '../../../base/texts.ts';
import { draftOf, saveDraft } from '../../model/drafts.ts';
import { TimeField } from './time-field.tsx';
import { findScheduleProblem } from './toggle.tsx';
import './scheduled.css';

export function DraftSchedule({ draftKey }: { readonly draftKey: string }) {
  const draft = draftOf(draftKey);
  const problem = findScheduleProblem(draft);
  return (
    <div class="draft-schedule">
      <TimeField initial={draft.scheduledAt ?? ''} onChange={(scheduledAt) => saveDraft(draftKey, { scheduledAt })} />
      {problem && (
        <p class="error" role="alert">
          {problem === 'thread' ? t('scheduled.noThreads') : t('scheduled.chooseFuture')}
        </p>
      )}
    </div>
  );
}
