import { useState } from 'preact/hooks';
import { to } from '../../../base/urls.ts';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { Time } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import type { Reload } from '../../components/query.tsx';
import { casePath } from '../../identity/roles/role.ts';
import { RecordEntry } from '../record/entry.tsx';
import { PlainText, WordsField } from '../evidence/text.tsx';
import type { Appeal } from './operations.generated.ts';
import type { FormValues } from '../../../ui/form.tsx';
import { answerAppealMutation } from './operations.generated.ts';

export function AppealCard({ appeal, reload }: { readonly appeal: Appeal; readonly reload: Reload }) {
  const [granted, setGranted] = useState<boolean>();
  const { handle, decisionId, measures } = appeal.decision;
  const answer = async ({ words }: FormValues) => {
    if (decisionId === null || granted === undefined) return;
    try {
      await mutate(answerAppealMutation, { handle, decisionId, granted, words });
      showToast(granted ? t('Decision taken back') : t('Decision kept'));
    } catch (error) {
      if ((error as ApiError).code !== 'already-decided') throw error;
      showToast((error as ApiError).message, { text: t('History'), href: to(casePath(handle)) });
    }
    setGranted(undefined);
    await reload();
  };
  const [takeBack, keep] = [t('Take the decision back'), t('Keep the decision')];
  return (
    <RecordEntry entry={{ ...appeal.decision, appeal: null }} where="record">
      <div class="mod-hint">
        <b>{t('Appeal')}</b> · <Time at={appeal.at} />
        <PlainText text={appeal.words} />
      </div>
      {appeal.viewerMayDecide ? (
        <div class="mod-row">
          <button class="button" type="button" onClick={() => setGranted(true)}>
            {takeBack}
          </button>
          <button class="button" type="button" onClick={() => setGranted(false)}>
            {keep}
          </button>
        </div>
      ) : (
        <p class="mod-meta">{t('Another staff member has to decide this appeal.')}</p>
      )}
      {granted !== undefined && (
        <Dialog title={t('Appeal')} onClose={() => setGranted(undefined)}>
          <Form submit={granted ? takeBack : keep} onSubmit={answer}>
            {granted && measures.includes('DELETE') && <p>{t('A deleted post does not come back.')}</p>}
            <WordsField label={t('Words for the person')} hint={t('Your name is not shown.')} />
          </Form>
        </Dialog>
      )}
    </RecordEntry>
  );
}
