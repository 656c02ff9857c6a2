import { useLayoutEffect, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { Query } from '../../components/query.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { LocalLinkNote } from './invitation-link.tsx';
import { ModeField, modeNames } from './mode-field.tsx';
import { reportOutcome } from './actions.ts';
import { Applications } from './applications.tsx';
import { MembersOnlySettings } from './members-only-settings.tsx';
import { registrationModeTexts } from '../../instance/about/registration-modes.ts';
import {
  setJoiningMutation,
  registrationSettingsQuery,
  createInvitationMutation,
  type RegistrationSettingsQuery,
  type CreateInvitationInput,
  type Joining,
} from './operations.generated.ts';
import { mutate, mutateOnce } from '../../model/mutate.ts';
import '../../instance/about/about.css';
import './registration.css';
import { InvitationCard, NewInvitation } from './invitation-card.tsx';
import { SmallCommunitySetting } from './small-community.tsx';

interface Changing {
  readonly onChange: () => void;
}

/** For operators and moderators. */
export function RegistrationSettings() {
  return (
    <>
      <PageHeader title={t('registration.title')} hasBack />
      <Query query={registrationSettingsQuery}>{(data, reload) => <Sections {...data} onChange={() => void reload()} />}</Query>
    </>
  );
}

function Sections({
  viewerRole,
  about: { joining, membersOnly, smallCommunity },
  invitations,
  applicationCount,
  onChange,
}: RegistrationSettingsQuery & Changing) {
  const [chosen, choose] = useState(joining);
  useLayoutEffect(() => choose(joining), [joining]);
  const invite = async (input: CreateInvitationInput) => {
    try {
      // An operator who selects "Invitation only" and then creates a link expects both to take effect.
      if (chosen !== joining && (chosen === 'INVITED' || chosen === 'APPROVAL')) {
        await mutateOnce(setJoiningMutation, { way: chosen });
        showToast(t('registration.saved', { setting: modeNames[chosen] }));
      }
      await mutate(createInvitationMutation, input);
    } finally {
      onChange();
    }
  };
  return (
    <div class="about">
      {(joining === 'APPROVAL' || applicationCount > 0) && <Applications />}
      <section>
        <h2>{t('registration.mode')}</h2>
        {viewerRole === 'OPERATOR' ? (
          <ModePicker mode={joining} chosen={chosen} choose={choose} onChange={onChange} />
        ) : (
          <p>{registrationModeTexts[joining]}</p>
        )}
      </section>
      <MembersOnlySettings
        isOn={membersOnly}
        canChange={viewerRole === 'OPERATOR'}
        isRegistrationOpen={chosen === 'OPEN' || joining === 'OPEN'}
        onChange={onChange}
      />
      {viewerRole === 'OPERATOR' && <SmallCommunitySetting isOn={smallCommunity} onChange={onChange} />}
      <section>
        <h2>{t('invitations.title')}</h2>
        {joining === 'CLOSED' && <p class="registration-note">{t('invitations.whileClosed')}</p>}
        {joining === 'OPEN' && <p class="registration-note">{t('invitations.whileOpen')}</p>}
        <NewInvitation onSubmit={invite} />
        {invitations[0] && <LocalLinkNote url={invitations[0].url} />}
        {invitations.map((each) => (
          <InvitationCard key={each.code} {...each} onChange={onChange} />
        ))}
      </section>
    </div>
  );
}

/** Saving needs a button, because the arrow keys would briefly open registration while moving through the options. */
function ModePicker({
  mode,
  chosen,
  choose,
  onChange,
}: Changing & { readonly mode: Joining; readonly chosen: Joining; readonly choose: (mode: Joining) => void }) {
  return (
    <>
      <ModeField chosen={chosen} choose={choose} />
      <div class="registration-save">
        <button
          class="button main"
          type="button"
          aria-disabled={chosen === mode}
          onClick={() =>
            chosen !== mode && reportOutcome(mutateOnce(setJoiningMutation, { way: chosen }), registrationModeTexts[chosen], onChange)
          }
        >
          {t('common.save')}
        </button>
        <span aria-live="polite">{chosen !== mode && t('registration.unsaved', { setting: modeNames[mode] })}</span>
      </div>
    </>
  );
}
