import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { neverSuggest } from './reported-users.ts';
import { pendingReport } from '../../model/report-target.ts';
import type { FormValues } from '../../../ui/form.tsx';
import { reportMutation } from './operations.generated.ts';

export function ReportDialog() {
  const { value } = pendingReport;
  if (!value) return null;
  const close = () => (pendingReport.value = null);
  const send = async ({ reason = '' }: FormValues) => {
    await mutate(reportMutation, { ...value.about, reason });
    neverSuggest('messageId' in value.about ? { handle: value.about.author } : value.about);
    close();
    showToast(t('reports.sent'));
  };
  return (
    <Dialog title={value.title} onClose={close}>
      <Form submit={t('reports.report')} onSubmit={send}>
        <label class="field">
          <span>{t('reports.reason')}</span>
          <textarea class="input" name="reason" dir="auto" rows={4} required />
          <small>{t('reports.reasonHint')}</small>
        </label>
      </Form>
    </Dialog>
  );
}
