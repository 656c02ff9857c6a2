import { useState } from 'preact/hooks';
import { Avatar } from '../../ui/avatar.tsx';
import { plumageOf } from '../../ui/plumage.ts';
import { userOf } from '../model/users.ts';
import { formerViewer, viewer } from '../model/viewer.ts';
import type { Profile } from '../model/fragments.generated.ts';

/** The picture that somebody chose. Their bird if there is none, or if it cannot be loaded. */
export function UserAvatar({ handle, size = 'm' }: { readonly handle: string; readonly size?: 's' | 'm' | 'l' }) {
  const [broken, setBroken] = useState<string>();
  const own = viewer.value ?? formerViewer.value;
  const source = (own?.handle === handle ? own : userOf(handle).value)?.avatar?.previewUrl;
  if (source === undefined || source === broken) return <Avatar handle={handle} size={size} />;
  return <img class={`avatar ${size}`} loading="lazy" src={source} alt="" draggable={false} onError={() => setBroken(source)} />;
}

/** The top of a profile: its header, above a sky in the colours of the bird. */
export function ProfileHeader({ handle, header }: Pick<Profile, 'handle' | 'header'>) {
  const [broken, setBroken] = useState<string>();
  const { sky, body } = plumageOf(handle);
  const source = header?.url;
  return (
    <div class={`profile-sky${header ? ' with-header' : ''}`} style={{ background: `linear-gradient(180deg, ${body}, ${sky})` }}>
      {source && source !== broken && <img src={source} alt={header?.description ?? ''} onError={() => setBroken(source)} />}
    </div>
  );
}
