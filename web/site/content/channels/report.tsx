import { t } from '../../../base/texts.ts';
import { openReportDialog } from '../../model/report-target.ts';

export const reportChannel = (channelId: string): void => openReportDialog({ channelId }, t('channelCases.report'));

/** For someone who can no longer see a channel, because they declined its invitation or were removed. */
export function ReportChannelButton({ id }: { readonly id: string }) {
  return (
    <button class="button small" type="button" onClick={() => reportChannel(id)}>
      {t('channelCases.report')}
    </button>
  );
}
