import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { fullTime } from '../../../ui/time.tsx';
import { Query } from '../../components/query.tsx';
import { mutate } from '../../model/mutate.ts';
import { viewer } from '../../model/viewer.ts';
import { LocalLinkNote, ShareButtons } from '../registration/invitation-link.tsx';
import {
  createInvitationMutation,
  registrationSettingsQuery,
  type RegistrationSettingsQuery,
} from '../registration/operations.generated.ts';
import { Step } from './step.tsx';
import { QrCode } from '../registration/qr-code.tsx';

/** Enough for a family, a team or a school class. */
const firstInvitation = { uses: 30, days: 7 };

function findInvitation({ invitations }: RegistrationSettingsQuery) {
  return invitations.find(
    ({ createdBy, uses, used }) => createdBy === viewer.peek()?.handle && uses === firstInvitation.uses && used < uses,
  );
}

export async function ensureInvitation(): Promise<void> {
  if (!findInvitation(await execute(registrationSettingsQuery))) await mutate(createInvitationMutation, firstInvitation);
}

export function InviteStep() {
  return <Query query={registrationSettingsQuery}>{(data) => <Invitation {...data} />}</Query>;
}

function Invitation(data: RegistrationSettingsQuery) {
  const invitation = data.about.joining === 'CLOSED' ? undefined : findInvitation(data);
  return (
    <Step number={4} title={t('setup.inviteTitle')} hint={invitation ? t('setup.inviteHint') : t('setup.inviteLater')} previous="access">
      {invitation && (
        <>
          <div class="card registration-card">
            <code dir="ltr">{invitation.url}</code>
            <small>{t('invitations.usage', { used: invitation.used, uses: invitation.uses, time: fullTime(invitation.expiresAt) })}</small>
            <div class="registration-save">
              <ShareButtons url={invitation.url} />
            </div>
            <QrCode url={invitation.url} />
          </div>
          <LocalLinkNote url={invitation.url} />
        </>
      )}
      <a class="button main" href={siteUrl('/')}>
        {t('setup.finish')}
      </a>
    </Step>
  );
}
