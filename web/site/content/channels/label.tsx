import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Icon } from '../../../ui/icon.tsx';
import { route } from '../../navigation/router.ts';

interface LabelProps {
  readonly channel: { readonly id: string; readonly name: string };
  readonly isPrivate: boolean;
}

/** Says where a post was written, except on that channel's page. A deleted channel has no name. */
export function ChannelLabel({ channel: { id, name }, isPrivate }: LabelProps) {
  const path = `/channels/${id}`;
  if (route.value.path === path) return null;
  return (
    <p class="post-context">
      <Icon name={isPrivate ? 'lock' : 'channel'} />
      {name ? <a href={siteUrl(path)}>{rich('channels.writtenIn', { name: <bdi>{name}</bdi> })}</a> : t('channels.deletedChannel')}
    </p>
  );
}
