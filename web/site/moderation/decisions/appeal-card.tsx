import { useState } from 'preact/hooks';
import { siteUrl } from '../../../base/urls.ts';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { Time } from '../../../ui/time.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import type { Reload } from '../../components/query.tsx';
import { casePath, channelCasePath } from '../../identity/roles/role.ts';
import { RecordEntry } from '../record/entry.tsx';
import { Handle, PlainText, MessageField } from '../evidence/text.tsx';
import { answerAppealMutation, type Appeal } from './operations.generated.ts';
import { ProfileEvidence } from '../evidence/profile.tsx';

export function AppealCard({ appeal, reload }: { readonly appeal: Appeal; readonly reload: Reload }) {
  const [granted, setGranted] = useState<boolean>();
  const { userId, decisionId, measures, channel, post } = appeal.decision;
  const decide = async ({ words }: FormValues) => {
    if (decisionId === null || granted === undefined) return;
    try {
      await mutate(answerAppealMutation, { ...(channel ? { channelId: channel.id } : { handle: userId }), decisionId, granted, words });
      showToast(granted ? t('appeals.approved') : t('appeals.rejected'));
    } catch (error) {
      if ((error as ApiError).code !== 'already-decided') throw error;
      showToast((error as ApiError).message, {
        text: t('moderation.history'),
        href: siteUrl(channel ? channelCasePath(channel.id) : casePath(userId!)),
      });
    }
    setGranted(undefined);
    await reload();
  };
  const [approveLabel, rejectLabel] = [t('appeals.approve'), t('appeals.reject')];
  return (
    <RecordEntry entry={{ ...appeal.decision, appeal: null }} where="record">
      {appeal.decision.profiles.length > 0 && (
        <details>
          <summary>{t('appeals.profileBefore')}</summary>
          {appeal.decision.profiles.map((profile, index) => (
            <ProfileEvidence key={index} profile={profile} />
          ))}
        </details>
      )}
      <div class="mod-hint">
        <b>{t('appeals.appeal')}</b> ·{' '}
        {appeal.by && (
          <>
            <Handle of={appeal.by} /> ·{' '}
          </>
        )}
        <Time at={appeal.at} />
        <PlainText text={appeal.words} />
      </div>
      {appeal.viewerMayDecide ? (
        <div class="mod-row">
          <button class="button" type="button" onClick={() => setGranted(true)}>
            {approveLabel}
          </button>
          <button class="button" type="button" onClick={() => setGranted(false)}>
            {rejectLabel}
          </button>
        </div>
      ) : (
        <p class="mod-meta">{t('appeals.needsOtherStaff')}</p>
      )}
      {granted !== undefined && (
        <Dialog title={t('appeals.appeal')} onClose={() => setGranted(undefined)}>
          <Form submit={granted ? approveLabel : rejectLabel} onSubmit={decide}>
            {granted && measures.includes('DELETE') && post?.deleted !== false && (
              <p>{t(post?.removed ? 'removals.approvalRestores' : 'decisions.deleteHint')}</p>
            )}
            <MessageField
              label={channel ? t('channelCases.message') : t('decisions.message')}
              hint={channel ? t('channelCases.messageHint') : t('decisions.messageHint')}
            />
          </Form>
        </Dialog>
      )}
    </RecordEntry>
  );
}
