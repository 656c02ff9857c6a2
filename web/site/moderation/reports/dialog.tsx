import { t, rich } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { neverSuggest } from './reported-users.ts';
import { pendingReport } from '../../model/report-target.ts';
import { reportMutation } from './operations.generated.ts';
import { hostOfHandle } from '../../../../src/text/addresses.ts';
import { site } from '../../../base/site.ts';

export function ReportDialog() {
  const { value } = pendingReport;
  if (!value) return null;
  const close = () => (pendingReport.value = null);
  const host = site.federates && hostOfHandle('handle' in value.about ? value.about.handle : value.about.author);
  const send = async ({ reason = '', forward }: FormValues) => {
    await mutate(reportMutation, { ...value.about, reason, ...(forward && { forward: true }) });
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
        {host && (
          <label class="check">
            <input type="checkbox" name="forward" />
            <span>{rich('fediverse.forwardReport', { host: <bdi dir="ltr">{host}</bdi> })}</span>
          </label>
        )}
      </Form>
    </Dialog>
  );
}
