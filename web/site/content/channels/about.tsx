import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { LongText } from '../../components/long-text.tsx';
import { Fold } from './fold.tsx';
import { Joining } from './joining.tsx';
import { membersPath } from './members.tsx';
import { isMember } from './membership.ts';
import type { Channel } from './operations.generated.ts';
import { canRead, type ChannelProps } from './state.ts';
import { AccessLabel, ChannelImage } from './summary.tsx';
import { RichText } from '../../components/rich-text.tsx';

/** Describes a channel below the header that names it. Members came for the posts, so they get a single line. */
export function About(props: ChannelProps) {
  const { channel } = props;
  const { id, picture, status, memberCount } = channel;
  const image = <ChannelImage id={id} source={picture?.previewUrl} />;
  const members = memberCount !== null && t('lists.memberCount', { count: memberCount });
  if (!isMember(channel) || status !== 'ACTIVE')
    return (
      <section class="channel-card">
        <header>
          {image}
          <p class="channel-facts">
            <AccessLabel channel={channel} />
            {members && (canRead(channel) ? <a href={siteUrl(membersPath(id))}>{members}</a> : <span>{members}</span>)}
          </p>
        </header>
        <Description channel={channel} />
        {status === 'ACTIVE' && <Joining {...props} />}
      </section>
    );
  const line = (
    <>
      <span class="visually-hidden">{t('channels.about')} </span>
      {image}
      <span class="channel-facts">
        <AccessLabel channel={channel} /> <span>{members}</span>
      </span>
    </>
  );
  return (
    <>
      <Fold name="about" line={line}>
        <div class="channel-card">
          <Description channel={channel} />
          <div class="channel-buttons">
            <a class="button small" href={siteUrl(membersPath(id))}>
              {t('directory.title')}
            </a>
          </div>
        </div>
      </Fold>
      {channel.viewerRole === 'MANAGER' && <NextStep channel={channel} />}
    </>
  );
}

function Description({ channel: { description, status, posting, hasManager } }: { readonly channel: Channel }) {
  return (
    <>
      {description && (
        <div>
          <LongText key={description}>
            <RichText text={description} />
          </LongText>
        </div>
      )}
      {status === 'ACTIVE' && posting === 'MANAGERS' && <small>{t('channels.managersPost')}</small>}
      {status === 'ACTIVE' && !hasManager && <small>{t('channels.noManager')}</small>}
    </>
  );
}

/** A manager's controls are in the menu, unless people are waiting for an answer or nobody else has joined yet. */
function NextStep({ channel: { id, requestCount, memberCount } }: { readonly channel: Channel }) {
  if (requestCount === 0 && memberCount !== 1) return null;
  return (
    <div class="channel-buttons channel-next-step">
      {requestCount > 0 && (
        <a class="button small main" href={siteUrl(membersPath(id, 'REQUESTED'))}>
          {t('channels.requestCount', { count: requestCount })}
        </a>
      )}
      {memberCount === 1 && (
        <a class={requestCount > 0 ? 'button small' : 'button small main'} href={siteUrl(membersPath(id, 'INVITED'))}>
          {t('channels.invitePeople')}
        </a>
      )}
    </div>
  );
}
