import { rich, t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { fullTime } from '../../../ui/time.tsx';
import { Query } from '../../components/query.tsx';
import { UserHandle } from '../../components/user-handle.tsx';
import { reportOutcome } from '../../identity/registration/actions.ts';
import { ShareButtons } from '../../identity/registration/invitation-link.tsx';
import { InvitedMembers } from '../../identity/registration/invited-members.tsx';
import { mutate, mutateOnce } from '../../model/mutate.ts';
import { channelLinksQuery, createChannelLinkMutation, revokeChannelLinkMutation } from './operations.generated.ts';
import './channel-links.css';

/** The server's limit. */
const usesMax = 500;

/** Lets a manager create, share and revoke the channel's invitation links. */
export function LinksDialog({ channelId: id, onClose }: { readonly channelId: string; readonly onClose: () => void }) {
  const create = ({ days, uses }: FormValues) =>
    mutateOnce(createChannelLinkMutation, { input: { id, days: Number(days), uses: uses ? Number(uses) : null, allowSignUp: true } });
  const revoke = (code: string) => mutate(revokeChannelLinkMutation, { id, code });
  return (
    <Dialog title={t('channelLinks.title')} onClose={onClose}>
      <Query query={channelLinksQuery} variables={{ id }}>
        {({ about, channel }, reload) => (
          <div class="channel-links">
            <p>{t('channelLinks.hint')}</p>
            <Form isGuarded={false} submit={t('invitations.create')} onSubmit={(entered) => create(entered).then(reload)}>
              <div class="registration-numbers">
                <label class="field">
                  <span>{t('invitations.uses')}</span>
                  <input class="input" name="uses" type="number" min={1} max={usesMax} placeholder={t('channelLinks.optional')} />
                </label>
                <label class="field">
                  <span>{t('invitations.days')}</span>
                  <input class="input" name="days" type="number" required min={1} defaultValue="7" />
                </label>
              </div>
            </Form>
            {channel?.links.map(({ code, url, expiresAt, createdBy, uses, used, usedBy, signUpsLeft }) => (
              <article key={code} class="card registration-card">
                <code dir="ltr">{url}</code>
                {about.joining !== 'OPEN' && used !== uses && (
                  <p>{signUpsLeft > 0 ? t('channelLinks.admitsNewcomers', { count: signUpsLeft }) : t('channelLinks.needsAccount')}</p>
                )}
                <small>
                  {uses === null
                    ? t('channelLinks.usage', { used, time: fullTime(expiresAt) })
                    : t('invitations.usage', { used, uses, time: fullTime(expiresAt) })}
                </small>
                {createdBy && <small>{rich('common.by', { name: <UserHandle handle={createdBy.handle} /> })}</small>}
                {usedBy.length > 0 && <InvitedMembers handles={usedBy} linksToCases={false} />}
                <div class="channel-buttons">
                  {used !== uses && <ShareButtons url={url} />}
                  <button
                    class="button danger small"
                    type="button"
                    onClick={() => reportOutcome(revoke(code), t('moderationLog.invitationRevoked'), () => void reload())}
                  >
                    {t('invitations.revoke')}
                  </button>
                </div>
              </article>
            ))}
          </div>
        )}
      </Query>
    </Dialog>
  );
}
