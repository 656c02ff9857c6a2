import { useEffect, useLayoutEffect, useMemo } from 'preact/hooks';
import { isMembersOnly } from '../../../base/site.ts';
import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Form } from '../../../ui/form.tsx';
import { Empty } from '../../components/empty.tsx';
import { LongText } from '../../components/long-text.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { Query } from '../../components/query.tsx';
import { UserHandle } from '../../components/user-handle.tsx';
import { savedInvitation } from '../../identity/registration/invitation.ts';
import { mutate } from '../../model/mutate.ts';
import { viewer } from '../../model/viewer.ts';
import { navigate, route } from '../../navigation/router.ts';
import { isMember } from '../channels/membership.ts';
import { AccessLabel, ChannelImage } from '../channels/summary.tsx';
import {
  channelLinkQuery,
  channelLinkSignUpQuery,
  joinChannelByLinkMutation,
  type ChannelLinkQuery,
  type ChannelLinkSignUpQuery,
} from './operations.generated.ts';
import { RichText } from '../../components/rich-text.tsx';

interface LinkProps {
  readonly code: string;
  /** Set for a visitor. */
  readonly signUp?: ChannelLinkSignUpQuery | undefined;
}

interface InvitationProps extends LinkProps {
  readonly link: NonNullable<ChannelLinkQuery['link']>;
}

/** The page that an invitation link opens. */
export function ChannelLinkPage() {
  const { key } = route.value;
  const code = useMemo(() => location.hash.slice(1), [key]);
  return (
    <>
      <PageHeader title={t('channelLinks.invitation')} hasBack parentPath="/channels" />
      {viewer.value ? (
        <Preview key={key} code={code} />
      ) : (
        <Query key={key} query={channelLinkSignUpQuery} variables={{ code }}>
          {(signUp) => <Preview code={code} signUp={signUp} />}
        </Query>
      )}
    </>
  );
}

function Preview({ code, signUp }: LinkProps) {
  // Every way to the sign-up form then uses the link.
  useLayoutEffect(() => {
    if (signUp?.invitationValid) savedInvitation.value = code;
    else if (!signUp && savedInvitation.peek() === code) savedInvitation.value = '';
  }, []);
  const isOutsider = signUp !== undefined && isMembersOnly.value;
  if (isOutsider && !signUp.invitationValid)
    return (
      <section class="channel-card">
        <div class="channel-joining">
          <b>{t('membersOnly.logInToSee')}</b>
          <VisitorAnswer {...signUp} />
        </div>
      </section>
    );
  return (
    <Query query={channelLinkQuery} variables={{ code, withCreator: !isOutsider }}>
      {({ link }) => {
        if (!link)
          return <Empty title={t('channelLinks.invalid')} text={signUp ? t('error.channelLinkInvalid') : t('channelLinks.invalidHint')} />;
        return isMember(link) ? <OpenChannel id={link.channelId} /> : <Invitation code={code} link={link} signUp={signUp} />;
      }}
    </Query>
  );
}

/** A newcomer returns to the link after signing up, and is a member by then. */
function OpenChannel({ id }: { readonly id: string }) {
  useEffect(() => navigate(`/channels/${id}`, { replace: true }), []);
  return null;
}

function Invitation({ code, link, signUp }: InvitationProps) {
  const { channelId, name, description, access, createdBy } = link;
  const inviter = createdBy ? (
    <>
      <bdi>{createdBy.name}</bdi> <UserHandle handle={createdBy.handle} />
    </>
  ) : (
    signUp?.inviterName && <bdi>{signUp.inviterName}</bdi>
  );
  return (
    <section class="channel-card">
      <header>
        <ChannelImage id={channelId} source={undefined} />
        <div>
          <h2>
            <bdi>{name}</bdi>
          </h2>
          <p class="channel-facts">
            <AccessLabel channel={link} />
          </p>
        </div>
      </header>
      {description && (
        <div>
          <LongText key={description}>
            <RichText text={description} />
          </LongText>
        </div>
      )}
      <div class="channel-joining">
        <b>{inviter ? rich('channelLinks.invitedBy', { name: inviter }) : t('channels.youAreInvited')}</b>
        <p>{access === 'OPEN' ? t('channels.joinOpenHint') : t('channels.joinPrivateHint')}</p>
        {signUp ? <VisitorAnswer {...signUp} /> : <Answer code={code} link={link} />}
      </div>
    </section>
  );
}

function Answer({ code, link }: InvitationProps) {
  const path = `/channels/${link.channelId}`;
  if (link.viewerRole === 'BANNED') return <p>{t('error.bannedFromChannel')}</p>;
  const join = () => mutate(joinChannelByLinkMutation, { code }).then(() => navigate(path, { replace: true }));
  return (
    <Form submit={t('channels.join')} onSubmit={join}>
      {null}
    </Form>
  );
}

function VisitorAnswer({ about, invitationValid }: ChannelLinkSignUpQuery) {
  const canSignUp = invitationValid || about.joining === 'OPEN' || about.joining === 'APPROVAL';
  return (
    <>
      <div class="channel-buttons">
        {canSignUp && (
          <a class="button main" href={siteUrl('/join')}>
            {t('channelLinks.signUp')}
          </a>
        )}
        <a class={canSignUp ? 'button' : 'button main'} href={siteUrl('/login')}>
          {t('channelLinks.logIn')}
        </a>
      </div>
      {!canSignUp && <p>{about.joining === 'CLOSED' ? t('signUp.closed') : t('channelLinks.noSignUp')}</p>}
    </>
  );
}
