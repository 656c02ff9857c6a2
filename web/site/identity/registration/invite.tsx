import { t } from '../../../base/texts.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { Query } from '../../components/query.tsx';
import { mutate } from '../../model/mutate.ts';
import { viewer } from '../../model/viewer.ts';
import { InvitationCard, NewInvitation } from './invitation-card.tsx';
import { createInvitationMutation, ownInvitationsQuery } from './operations.generated.ts';
import '../../instance/about/about.css';
import './registration.css';

/** The viewer's own invitations. In a small community, every member has this page. */
export function InvitePage() {
  return (
    <>
      <PageHeader title={t('invitations.invitePeople')} hasBack />
      <Query query={ownInvitationsQuery}>
        {({ about, invitations }, reload) => (
          <div class="about">
            <section>
              <h2>{t('invitations.title')}</h2>
              <p>{t('invitations.memberHint')}</p>
              {about.joining === 'CLOSED' && <p class="registration-note">{t('invitations.whileClosed')}</p>}
              <NewInvitation onSubmit={(input) => mutate(createInvitationMutation, input).then(reload)} />
              {invitations
                .filter(({ createdBy }) => createdBy === viewer.value?.handle)
                .map((each) => (
                  <InvitationCard key={each.code} {...each} isOwn onChange={() => void reload()} />
                ))}
            </section>
          </div>
        )}
      </Query>
    </>
  );
}
