import { t } from '../../../base/texts.ts';
import { Form } from '../../../ui/form.tsx';
import { Query } from '../../components/query.tsx';
import { LinkPreviewsField, saveLinkPreviews } from '../../instance/about/link-previews.tsx';
import { saveMembersOnly } from '../../instance/members-only/save.ts';
import { mutateOnce } from '../../model/mutate.ts';
import { useHistoryState } from '../../navigation/use-history-state.ts';
import { MembersOnlyField } from '../registration/members-only-field.tsx';
import { ModeField } from '../registration/mode-field.tsx';
import { setJoiningMutation } from '../registration/operations.generated.ts';
import { needsFirstChannels } from './channels-step.tsx';
import { ensureInvitation } from './invite-step.tsx';
import { setupAccessQuery, type SetupAccessQuery } from './operations.generated.ts';
import { goToStep, progress, updateProgress } from './progress.ts';
import { Step } from './step.tsx';
import { saveSmallCommunity, SmallCommunityField } from '../registration/small-community.tsx';

type Access = SetupAccessQuery['about'];

export function AccessStep() {
  return (
    <Step number={3} title={t('setup.accessTitle')} hint={t('setup.accessHint')} previous="site">
      <Query query={setupAccessQuery}>{(data) => <AccessForm {...data} />}</Query>
    </Step>
  );
}

function AccessForm({ about, publicTimeline }: SetupAccessQuery) {
  // A new site starts private. One that is in use must not change just because its new operator clicks through.
  const hasPosts = publicTimeline.edges.length > 0;
  const suggested: Access = {
    ...about,
    joining: about.joining === 'OPEN' ? 'INVITED' : about.joining,
    membersOnly: true,
    smallCommunity: true,
  };
  const isNew = Boolean(progress.peek().suggestsAccess) && !hasPosts;
  const [chosen, choose] = useHistoryState('access', isNew ? suggested : about);
  return (
    <Form isGuarded={false} submit={t('common.continue')} onSubmit={() => save(chosen)}>
      <h2>{t('registration.mode')}</h2>
      <ModeField chosen={chosen.joining} choose={(joining) => choose({ ...chosen, joining })} />
      <h2>{t('membersOnly.whoCanRead')}</h2>
      <MembersOnlyField
        value={chosen.membersOnly}
        onChange={(membersOnly) => choose({ ...chosen, membersOnly, ...(isNew && { smallCommunity: membersOnly }) })}
        isRegistrationOpen={chosen.joining === 'OPEN'}
      />
      {!isNew && about.membersOnly && !chosen.membersOnly && (
        <p class="registration-note" role="alert">
          {t('membersOnly.disableWarning')}
        </p>
      )}
      <SmallCommunityField checked={chosen.smallCommunity} onChange={(smallCommunity) => choose({ ...chosen, smallCommunity })} />
      <LinkPreviewsField checked={chosen.linkPreviews} onChange={(linkPreviews) => choose({ ...chosen, linkPreviews })} />
    </Form>
  );
}

/** Every call is idempotent, so the form can be submitted again after a failure. */
async function save({ joining, membersOnly, linkPreviews, smallCommunity }: Access): Promise<void> {
  // This comes first, because open registration lets anyone read a site that has made no such choice.
  await saveMembersOnly(membersOnly);
  await mutateOnce(setJoiningMutation, { way: joining });
  await saveLinkPreviews(linkPreviews);
  await saveSmallCommunity(smallCommunity);
  if (joining !== 'CLOSED') await ensureInvitation();
  updateProgress({ suggestsAccess: false });
  goToStep(smallCommunity && (await needsFirstChannels()) ? 'channels' : 'invite');
}
