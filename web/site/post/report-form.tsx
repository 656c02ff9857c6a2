import { t } from '../../base/texts.ts';
import { Dialog } from '../../parts/dialog.tsx';
import { Form } from '../../parts/form.tsx';
import { say } from '../../parts/toast.tsx';
import { mutations } from '../data/documents.ts';
import { mutate } from '../data/mutate.ts';
import { neverSuggest } from '../peace/suggestions.ts';
import type { ReportFormProps } from './report.tsx';

export function ReportForm({ about, title, onClose }: ReportFormProps) {
  const send = async ({ reason }: Readonly<Record<string, string>>) => {
    await mutate(mutations.report, { ...about, reason });
    neverSuggest('messageId' in about ? { handle: about.author } : about);
    onClose();
    say(t('Thank you. Those who run this place will look at it.'));
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <Form submit={t('Report')} onSubmit={send}>
        <label class="field">
          <span>{t('What is wrong?')}</span>
          <textarea class="input" name="reason" dir="auto" rows={4} required />
          <small>{t('Only those who run this place read it.')}</small>
        </label>
      </Form>
    </Dialog>
  );
}
