import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Icon } from '../../../ui/icon.tsx';

interface LabelProps {
  readonly channel: { readonly id: string; readonly name: string };
  readonly isPrivate: boolean;
}

/** Says where a post was written. A deleted channel has no name. */
export function ChannelLabel({ channel: { id, name }, isPrivate }: LabelProps) {
  return (
    <p class="post-context">
      <Icon name={isPrivate ? 'lock' : 'channel'} />
      {name ? (
        <a href={siteUrl(`/channels/${id}`)}>{rich('channels.writtenIn', { name: <bdi>{name}</bdi> })}</a>
      ) : (
        t('channels.deletedChannel')
      )}
    </p>
  );
}
