import { siteUrl } from '../../../base/urls.ts';
import { Time } from '../../../ui/time.tsx';
import { UserAvatar } from '../../components/user-avatar.tsx';
import type { NotificationGroup } from './operations.generated.ts';

/** More would wrap on a small phone. */
const avatarsMax = 6;

/** The first line of an entry. */
export function Avatars({ of, at }: { readonly of: NotificationGroup['actors']; readonly at: string }) {
  return (
    <p class="notification-avatars">
      <span>
        {of.slice(0, avatarsMax).map(({ handle, name }) => (
          <a key={handle} href={siteUrl(`/@${handle}`)} aria-label={name}>
            <UserAvatar handle={handle} size="s" />
          </a>
        ))}
      </span>
      <Time at={at} />
    </p>
  );
}
