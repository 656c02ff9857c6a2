import { useEffect, useState } from 'preact/hooks';
import { outcomeMessages } from '../../../../src/i18n/moderation.ts';
import { siteUrl } from '../../../base/urls.ts';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { fullTime, Time } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { discardAllDrafts } from '../../model/outbox.ts';
import { forgetViewer } from '../../model/viewer.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { navigate } from '../../navigation/router.ts';
import { Query, type Reload } from '../../components/query.tsx';
import { suspensionPass } from '../../model/suspension-pass.ts';
import { unreadNotices } from '../../model/unread.ts';
import { ChannelName, Handle, PlainText, MessageField } from '../evidence/text.tsx';
import { RecordEntry } from '../record/entry.tsx';
import type { Entry } from '../record/operations.generated.ts';
import {
  markNoticesReadMutation,
  deleteSuspendedAccountMutation,
  appealMutation,
  accountStatusQuery,
  type AccountStatusQuery,
} from './operations.generated.ts';
import { DeletionWarning } from '../../identity/accounts/deletion-warning.tsx';

/** Shows moderation actions against the viewer, and the viewer's reports. It is the only account page that suspended users can open. */
export function AccountStatusPage() {
  useEffect(() => {
    // Suppress the "session ended" dialog.
    if (suspensionPass.peek() !== null) forgetViewer();
    return () => void (suspensionPass.value = null);
  }, []);
  return (
    <>
      <PageHeader title={t('accountStatus.title')} hasBack />
      <Query query={accountStatusQuery} variables={{ pass: suspensionPass.value }}>
        {({ standing }, reload) => <AccountStatus standing={standing} reload={reload} />}
      </Query>
    </>
  );
}

function AccountStatus({ standing, reload }: { readonly standing: AccountStatusQuery['standing']; readonly reload: Reload }) {
  const { id, limited, suspended, history, reports } = standing;
  useEffect(() => {
    if (!suspended)
      execute(markNoticesReadMutation).then(
        () => (unreadNotices.value = 0),
        () => undefined,
      );
  }, [standing]);
  const statusText = limited ? t('accountStatus.limited') : t('accountStatus.unrestricted');
  return (
    <div class="mod-page">
      <p class="mod-hint">{suspended ? t('accountStatus.suspended') : statusText}</p>
      {!suspended && (
        <div>
          <a class="button small" href={siteUrl('/standing/removed')}>
            {t('removals.title')}
          </a>
        </div>
      )}
      {history.map((entry) => (
        <RecordEntry key={entry.id} entry={entry} where="standing">
          {entry.post?.removed && (entry.appealable || entry.appeal === 'OPEN') && entry.measures.includes('DELETE') && (
            <p class="mod-meta">{t('removals.appealHint')}</p>
          )}
          <AppealPeriod entry={entry} />
          {entry.appealable && entry.decisionId && (
            <AppealButton decisionId={entry.decisionId} channelId={entry.channel?.id} reload={reload} />
          )}
        </RecordEntry>
      ))}
      {reports.length > 0 && <h2>{t('reports.yours')}</h2>}
      {reports.map((report) => (
        <article key={report.id} class="card mod-card">
          <b>{t(outcomeMessages[report.outcome])}</b>
          <p class="mod-meta">
            {report.channel ? <ChannelName name={report.channel.name} /> : <Handle of={report.handle} />} <Time at={report.at} />
          </p>
          <PlainText text={report.reason} />
        </article>
      ))}
      {suspended && <SuspendedActions id={id} />}
    </div>
  );
}

function AppealPeriod({ entry: { appealable, appealDeadline } }: { readonly entry: Entry }) {
  if (!appealable) return appealDeadline ? <p class="mod-meta">{t('appeals.expired')}</p> : null;
  return (
    <p class="mod-meta">{appealDeadline ? t('appeals.deadline', { time: fullTime(appealDeadline) }) : t('appeals.whileRestricted')}</p>
  );
}

interface AppealProps {
  readonly decisionId: string;
  readonly channelId: string | undefined;
  readonly reload: Reload;
}

function AppealButton({ decisionId, channelId, reload }: AppealProps) {
  const [isOpen, setOpen] = useState(false);
  const appeal = async ({ words = '' }: FormValues) => {
    await mutate(appealMutation, { decisionId, channelId, words, pass: suspensionPass.peek() });
    setOpen(false);
    await reload();
  };
  return (
    <div>
      <button class="button" type="button" onClick={() => setOpen(true)}>
        {t('appeals.start')}
      </button>
      {isOpen && (
        <Dialog title={t('appeals.appeal')} onClose={() => setOpen(false)}>
          <Form submit={t('appeals.submit')} onSubmit={appeal}>
            <MessageField label={t('appeals.reason')} hint={t('appeals.hint')} required />
          </Form>
        </Dialog>
      )}
    </div>
  );
}

function SuspendedActions({ id }: { readonly id: string }) {
  const [isConfirming, setConfirming] = useState(false);
  const deleteAccount = async () => {
    await mutate(deleteSuspendedAccountMutation, { pass: suspensionPass.peek() ?? '' });
    discardAllDrafts(id);
    navigate('/', { replace: true });
    showToast(t('deleteAccount.done'));
  };
  return (
    <div class="mod-row mod-foot">
      <a class="button" href={siteUrl('/')}>
        {t('sessions.logOut')}
      </a>
      <button class="button danger" type="button" onClick={() => setConfirming(true)}>
        {t('deleteAccount.title')}
      </button>
      {isConfirming && (
        <Dialog title={t('deleteAccount.title')} onClose={() => setConfirming(false)}>
          <Form submit={t('deleteAccount.submit')} kind="danger" onSubmit={deleteAccount}>
            <DeletionWarning />
          </Form>
        </Dialog>
      )}
    </div>
  );
}
