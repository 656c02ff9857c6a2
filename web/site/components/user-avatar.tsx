import { useState } from 'preact/hooks';
import { Avatar } from '../../ui/avatar.tsx';
import { plumageOf } from '../../../src/media/plumage.ts';
import { cachedUser } from '../model/users.ts';
import { formerViewer, viewer } from '../model/viewer.ts';
import type { Profile } from '../model/fragments.generated.ts';
import './profile-header.css';

/** Shows the user's avatar, or a generated bird if it is missing or fails to load. */
export function UserAvatar({ handle, size = 'm' }: { readonly handle: string; readonly size?: 's' | 'm' | 'l' }) {
  const [broken, setBroken] = useState<string>();
  const own = viewer.value ?? formerViewer.value;
  const source = (own?.handle === handle ? own : cachedUser(handle).value)?.avatar?.previewUrl;
  if (source === undefined || source === broken) return <Avatar handle={handle} size={size} />;
  return <img class={`avatar ${size}`} loading="lazy" src={source} alt="" draggable={false} onError={() => setBroken(source)} />;
}

/** Shows the header image over a gradient in the colors of the user's generated avatar. */
export function ProfileHeader({ handle, header }: Pick<Profile, 'handle' | 'header'>) {
  const [broken, setBroken] = useState<string>();
  const { sky, body } = plumageOf(handle);
  const source = header?.url;
  return (
    <div class={`profile-banner${header ? ' with-header' : ''}`} style={{ background: `linear-gradient(180deg, ${body}, ${sky})` }}>
      {source && source !== broken && <img src={source} alt={header?.description ?? ''} onError={() => setBroken(source)} />}
    </div>
  );
}
