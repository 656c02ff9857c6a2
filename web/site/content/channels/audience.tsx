import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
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

/** Adds the channels in which the viewer can post to the composer's radio group. */
export function ChannelChoices({ draftKey, group }: { readonly draftKey: string; readonly group: string }) {
  const chosen = draftOf(draftKey).channel;
  // The draft's own channel is listed even without a connection, or after the viewer has left it.
  const [channels, setChannels] = useState(chosen ? [chosen] : []);
  useEffect(() => {
    void execute(channelsToPostInQuery).then(
      ({ page }) => {
        const joined = page.edges.flatMap(({ node }) => (node.viewerMayPost ? toDraftChannel(node) : []));
        setChannels([...joined, ...channels.filter(({ id }) => !joined.some((each) => each.id === id))]);
      },
      () => undefined,
    );
  }, []);
  return (
    <>
      {channels.map((channel) => (
        <label key={channel.id} class="check">
          <input type="radio" name={group} checked={channel.id === chosen?.id} onChange={() => saveDraft(draftKey, { channel })} />
          <span>
            <bdi>{channel.name}</bdi> <small>{describeChannel(channel).hint}</small>
          </span>
        </label>
      ))}
    </>
  );
}
