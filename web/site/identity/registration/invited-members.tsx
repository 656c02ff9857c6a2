import { rich } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { casePath } from '../roles/role.ts';
import './invited-members.css';

export function InvitedMembers({ handles, linksToCases }: { readonly handles: readonly string[]; readonly linksToCases: boolean }) {
  const links = handles.map((handle) => (
    <a key={handle} href={siteUrl(linksToCases ? casePath(handle) : `/@${handle}`)} dir="ltr" translate={false}>
      @{handle}
    </a>
  ));
  return <small class="invited-members">{rich('directory.usedBy', { names: <>{links}</> })}</small>;
}
