import { useMemo } from 'preact/hooks';
import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Form } from '../../../ui/form.tsx';
import { Empty } from '../../components/empty.tsx';
import { LongText } from '../../components/long-text.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { Query } from '../../components/query.tsx';
import { UserHandle } from '../../components/user-handle.tsx';
import { mutate } from '../../model/mutate.ts';
import { viewer } from '../../model/viewer.ts';
import { navigate, route } from '../../navigation/router.ts';
import { isMember } from '../channels/membership.ts';
import { AccessLabel, ChannelImage } from '../channels/summary.tsx';
import { channelLinkQuery, joinChannelByLinkMutation, type ChannelLinkQuery } from './operations.generated.ts';

interface InvitationProps {
  readonly code: string;
  readonly link: NonNullable<ChannelLinkQuery['link']>;
}

/** The page that an invitation link opens. */
export function ChannelLinkPage() {
  const { key } = route.value;
  const code = useMemo(() => location.hash.slice(1), [key]);
  return (
    <>
      <PageHeader title={t('channelLinks.invitation')} hasBack parentPath="/channels" />
      <Query key={`${key} ${viewer.value?.id}`} query={channelLinkQuery} variables={{ code }}>
        {({ link }) =>
          link ? <Invitation code={code} link={link} /> : <Empty title={t('channelLinks.invalid')} text={t('error.channelLinkInvalid')} />
        }
      </Query>
    </>
  );
}

function Invitation({ code, link }: InvitationProps) {
  const { channelId, name, description, access, createdBy } = link;
  const inviter = createdBy && (
    <>
      <bdi>{createdBy.name}</bdi> <UserHandle handle={createdBy.handle} />
    </>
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
          <LongText key={description} text={description} />
        </div>
      )}
      <div class="channel-joining">
        <b>{inviter ? rich('channelLinks.invitedBy', { name: inviter }) : t('channels.youAreInvited')}</b>
        <p>{access === 'OPEN' ? t('channels.joinOpenHint') : t('channels.joinPrivateHint')}</p>
        <Answer code={code} link={link} />
      </div>
    </section>
  );
}

function Answer({ code, link }: InvitationProps) {
  const path = `/channels/${link.channelId}`;
  if (link.viewerRole === 'BANNED') return <p>{t('error.bannedFromChannel')}</p>;
  if (!viewer.value || isMember(link))
    return (
      <div class="channel-buttons">
        <a class="button main" href={siteUrl(viewer.value ? path : '/login')}>
          {viewer.value ? t('channels.view') : t('channelLinks.logIn')}
        </a>
      </div>
    );
  const join = () => mutate(joinChannelByLinkMutation, { code }).then(() => navigate(path, { replace: true }));
  return (
    <Form submit={t('channels.join')} onSubmit={join}>
      {null}
    </Form>
  );
}
