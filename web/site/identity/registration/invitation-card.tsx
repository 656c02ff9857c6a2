import { rich, t } from '../../../base/texts.ts';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { fullTime } from '../../../ui/time.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { reportOutcome } from './actions.ts';
import { ChannelsField, enteredChannels } from './channels-field.tsx';
import { ShareButtons } from './invitation-link.tsx';
import { InvitedMembers } from './invited-members.tsx';
import { endInvitationMutation, type CreateInvitationInput, type RegistrationSettingsQuery } from './operations.generated.ts';
import { QrCode } from './qr-code.tsx';
import { formLimits } from '../../../ui/form-limits.ts';
import { NumberField } from '../../../ui/number-field.tsx';
import { role } from '../roles/role.ts';

type CardProps = RegistrationSettingsQuery['invitations'][number] & {
  /** On a member's own page, which has no links to the moderation pages. */
  readonly isOwn?: boolean;
  readonly onChange: () => void;
};

export function NewInvitation({ onSubmit }: { readonly onSubmit: (input: CreateInvitationInput) => Promise<void> }) {
  const isStaff = role.value !== null;
  const submit = ({ note, uses, days, ...rest }: FormValues) =>
    onSubmit({ note, uses: Number(uses), days: Number(days), channels: enteredChannels(rest) });
  return (
    <Form submit={t('invitations.create')} kind="" onSubmit={submit}>
      <label class="field">
        <span>{t('invitations.note')}</span>
        <input class="input" name="note" data-length-max={formLimits.siteNameLengthMax} dir="auto" autocomplete="off" />
      </label>
      <div class="registration-numbers">
        <NumberField
          name="uses"
          label={t('invitations.uses')}
          max={isStaff ? formLimits.invitationUsesMax : formLimits.memberInvitationUsesMax}
          defaultValue={1}
        />
        <NumberField
          name="days"
          label={t('invitations.days')}
          max={isStaff ? formLimits.invitationDaysMax : formLimits.memberInvitationDaysMax}
          defaultValue={7}
        />
      </div>
      <ChannelsField />
    </Form>
  );
}

export function InvitationCard(props: CardProps) {
  const { code, url, isCodeHidden, note, uses, used, usedBy, expiresAt, createdBy, channels, isOwn, onChange } = props;
  const names = channels.map(({ id, name }, index) => (
    <span key={id}>
      {index > 0 && ' · '}
      <bdi>{name}</bdi>
    </span>
  ));
  return (
    <article class="card registration-card">
      {note && (
        <h3>
          <bdi>{note}</bdi>
        </h3>
      )}
      {isCodeHidden ? <p>{t('defaultChannels.linkHidden')}</p> : <code dir="ltr">{url}</code>}
      <small>{t('invitations.usage', { used, uses, time: fullTime(expiresAt) })}</small>
      {names.length > 0 && <small>{rich('defaultChannels.included', { names: <>{names}</> })}</small>}
      {createdBy && !isOwn && <small>{rich('common.by', { name: <bdi dir="ltr">@{createdBy}</bdi> })}</small>}
      {usedBy.length > 0 && <InvitedMembers handles={usedBy} linksToCases={!isOwn} />}
      <div class="about-row">
        {!isCodeHidden && <ShareButtons url={url} />}
        <button
          class="button danger small"
          type="button"
          onClick={() => reportOutcome(mutateOnce(endInvitationMutation, { code }), t('moderationLog.invitationRevoked'), onChange)}
        >
          {t('invitations.revoke')}
        </button>
      </div>
      {!isCodeHidden && <QrCode url={url} />}
    </article>
  );
}
