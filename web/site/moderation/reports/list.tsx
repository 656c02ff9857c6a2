import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Time } from '../../../ui/time.tsx';
import { casePath } from '../../identity/roles/role.ts';
import { Handle, PlainText } from '../evidence/text.tsx';

interface Report {
  readonly id: string;
  readonly at: string;
  readonly by: string | null;
  readonly reason: string;
  readonly invitedBy?: string | null;
}

export function Reports({ title, reports }: { readonly title: string; readonly reports: readonly Report[] }) {
  return (
    <>
      {reports.length > 0 && <h2>{title}</h2>}
      {reports.map(({ id, by, at, reason, invitedBy }) => (
        <div key={id}>
          <p class="mod-meta">
            {by ? <Handle of={by} /> : t('moderationLog.accountDeleted')} <Time at={at} />
            {invitedBy && <a href={siteUrl(casePath(invitedBy))}>{rich('directory.invitedBy', { name: <Handle of={invitedBy} /> })}</a>}
          </p>
          <PlainText text={reason} />
        </div>
      ))}
    </>
  );
}
