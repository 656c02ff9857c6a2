import { useEffect, useState } from 'preact/hooks';
import { outcomeSentences } from '../../../../src/i18n/moderation.ts';
import { to } from '../../../base/urls.ts';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { Time } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { discardAllDrafts } from '../../model/outbox.ts';
import { forgetViewer } from '../../model/viewer.ts';
import { Head } from '../../components/head.tsx';
import { go } from '../../navigation/router.ts';
import { Query } from '../../components/query.tsx';
import type { Reload } from '../../components/query.tsx';
import { pass } from '../../model/suspension-pass.ts';
import { unreadStanding } from '../../model/unread.ts';
import { Handle, PlainText, WordsField } from '../evidence/text.tsx';
import { RecordEntry } from '../record/entry.tsx';
import type { AccountStatusQuery } from './operations.generated.ts';
import type { FormValues } from '../../../ui/form.tsx';
import { markNoticesReadMutation, deleteSuspendedAccountMutation, appealMutation, accountStatusQuery } from './operations.generated.ts';

/** What moderators have told the viewer. It is the only page of the suspended. */
export function AccountStatusPage() {
  useEffect(() => {
    // Otherwise the site would go on asking them to log in again.
    if (pass.peek() !== null) forgetViewer();
    return () => void (pass.value = null);
  }, []);
  return (
    <>
      <Head title={t('Your standing')} hasBack />
      <Query query={accountStatusQuery} variables={{ pass: pass.value }}>
        {({ standing }, reload) => <AccountStatus standing={standing} reload={reload} />}
      </Query>
    </>
  );
}

function AccountStatus({ standing, reload }: { readonly standing: AccountStatusQuery['standing']; readonly reload: Reload }) {
  const { handle, limited, suspended, history, reports } = standing;
  useEffect(() => {
    if (!suspended)
      execute(markNoticesReadMutation).then(
        () => (unreadStanding.value = 0),
        () => undefined,
      );
  }, [standing]);
  const reach = limited ? t('Your account is limited: only your followers see your posts.') : t('Your account has no restrictions.');
  return (
    <div class="mod-page">
      <p class="mod-hint">{suspended ? t('Your account is suspended. You can read why, appeal, or delete it.') : reach}</p>
      {history.map((entry) => (
        <RecordEntry key={entry.id} entry={entry} where="standing">
          {entry.appealable && entry.decisionId && <AppealButton decisionId={entry.decisionId} reload={reload} />}
        </RecordEntry>
      ))}
      {reports.length > 0 && <h2>{t('Your reports')}</h2>}
      {reports.map((report) => (
        <article key={report.id} class="card mod-card">
          <b>{t(outcomeSentences[report.outcome])}</b>
          <p class="mod-meta">
            <Handle of={report.handle} /> <Time at={report.at} />
          </p>
          <PlainText text={report.reason} />
        </article>
      ))}
      {suspended && <Leave handle={handle} />}
    </div>
  );
}

function AppealButton({ decisionId, reload }: { readonly decisionId: string; readonly reload: Reload }) {
  const [isOpen, setOpen] = useState(false);
  const appeal = async ({ words = '' }: FormValues) => {
    await mutate(appealMutation, { decisionId, words, pass: pass.peek() });
    setOpen(false);
    await reload();
  };
  return (
    <div>
      <button class="button" type="button" onClick={() => setOpen(true)}>
        {t('Appeal against this')}
      </button>
      {isOpen && (
        <Dialog title={t('Appeal')} onClose={() => setOpen(false)}>
          <Form submit={t('Send the appeal')} onSubmit={appeal}>
            <WordsField label={t('Why is the decision wrong?')} hint={t('Each decision against you can be appealed once.')} required />
          </Form>
        </Dialog>
      )}
    </div>
  );
}

function Leave({ handle }: { readonly handle: string }) {
  const [isAsking, setAsking] = useState(false);
  const leave = async () => {
    await mutate(deleteSuspendedAccountMutation, { pass: pass.peek() ?? '' });
    discardAllDrafts(handle);
    go('/', { replace: true });
    showToast(t('Your account is deleted. Fly well.'));
  };
  return (
    <div class="mod-row mod-foot">
      <a class="button" href={to('/')}>
        {t('Log out')}
      </a>
      <button class="button danger" type="button" onClick={() => setAsking(true)}>
        {t('Delete account')}
      </button>
      {isAsking && (
        <Dialog title={t('Delete account')} onClose={() => setAsking(false)}>
          <Form submit={t('Delete for good')} kind="danger" onSubmit={leave}>
            <p>{t('Your posts, likes and followers are gone at once. There is no way back.')}</p>
          </Form>
        </Dialog>
      )}
    </div>
  );
}
