import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { locale, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { draftOf, saveDraft, type DraftChannel } from '../../model/drafts.ts';
import { channelsToPostInQuery } from './audience.generated.ts';

export const toDraftChannel = ({ id, name, access }: Record<'id' | 'name' | 'access', string>): DraftChannel => ({
  id,
  name,
  isPrivate: access !== 'OPEN',
});

export function describeChannel({ name, isPrivate }: DraftChannel) {
  return {
    icon: isPrivate ? 'lock' : 'channel',
    name,
    hint: isPrivate ? t('channels.privateAudience') : t('channels.openAudience'),
  } as const;
}

interface Choice {
  readonly channel: DraftChannel;
  readonly description?: string;
  readonly memberCount?: number | null;
}

/** Adds the channels in which the viewer can post to the composer's radio group. */
export function ChannelChoices({ draftKey, group }: { readonly draftKey: string; readonly group: string }) {
  const chosen = draftOf(draftKey).channel;
  // The draft's own channel is listed even without a connection, or after the viewer has left it.
  const [channels, setChannels] = useState<readonly Choice[]>(chosen ? [{ channel: chosen }] : []);
  useEffect(() => {
    void execute(channelsToPostInQuery).then(
      ({ page }) => {
        const joined = page.edges.flatMap(({ node }) => (node.viewerMayPost ? { ...node, channel: toDraftChannel(node) } : []));
        setChannels([...joined, ...channels.filter(({ channel }) => !joined.some(({ id }) => id === channel.id))]);
      },
      () => undefined,
    );
  }, []);
  return (
    <>
      {channels.map(({ channel, ...details }) => (
        <label key={channel.id} class="check">
          <input type="radio" name={group} checked={channel.id === chosen?.id} onChange={() => saveDraft(draftKey, { channel })} />
          <span>
            <bdi>{channel.name}</bdi> <small>{describeChannel(channel).hint}</small>
            {channels.some((other) => isNamesake(other.channel, channel)) && <Details channel={channel} {...details} />}
          </span>
        </label>
      ))}
    </>
  );
}

const isNamesake = (one: DraftChannel, other: DraftChannel): boolean =>
  one.id !== other.id && one.name.localeCompare(other.name, locale, { sensitivity: 'base', ignorePunctuation: true }) === 0;

/** Tells apart channels with the same name. Everything else can be the same too, but the link cannot. */
function Details({ channel, description, memberCount }: Choice) {
  return (
    <small class="audience-details">
      {memberCount != null && <span>{t('lists.memberCount', { count: memberCount })}</span>}
      {description && <bdi>{description}</bdi>}
      <a href={siteUrl(`/channels/${channel.id}`)} target="_blank" rel="noopener">
        {t('channels.view')}
      </a>
    </small>
  );
}
