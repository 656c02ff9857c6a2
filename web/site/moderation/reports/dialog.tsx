import { t, rich } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { neverSuggest } from './reported-users.ts';
import { pendingReport, type ReportTarget } from '../../model/report-target.ts';
import { reportMutation } from './operations.generated.ts';
import { hostOfHandle } from '../../../../src/text/addresses.ts';
import { site } from '../../../base/site.ts';
import { formLimits } from '../../../ui/form-limits.ts';

/** Names the user by id, because their handle may be someone else's by now. */
function toInput(about: ReportTarget) {
  if ('postId' in about) return { postId: about.postId, author: about.userId };
  if ('messageId' in about) return { messageId: about.messageId };
  return 'handle' in about ? { handle: about.userId } : about;
}

export function ReportDialog() {
  const { value } = pendingReport;
  if (!value) return null;
  const close = () => (pendingReport.value = null);
  const { about } = value;
  const host = site.federates && !('channelId' in about) && hostOfHandle('handle' in about ? about.handle : about.author);
  const send = async ({ reason = '', forward }: FormValues) => {
    await mutate(reportMutation, { ...toInput(about), reason, ...(forward && { forward: true }) });
    if (!('channelId' in about)) neverSuggest('messageId' in about ? { handle: about.author } : about);
    close();
    showToast(t('reports.sent'));
  };
  return (
    <Dialog title={value.title} onClose={close}>
      <Form submit={t('reports.report')} onSubmit={send}>
        <label class="field">
          <span>{t('reports.reason')}</span>
          <textarea class="input" name="reason" data-length-max={formLimits.reportReasonGraphemesMax} dir="auto" rows={4} required />
          <small>{'channelId' in about ? t('channelCases.reasonHint') : t('reports.reasonHint')}</small>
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
