import { isRemoteHandle } from '../../../src/text/addresses.ts';
import './remote.css';

/** A remote handle wraps on a line of its own. Truncating it would hide the domain, and let its owner pass for a local user. */
export function UserHandle({ handle }: { readonly handle: string }) {
  const text = (
    <bdi dir="ltr" translate={false}>
      @{handle}
    </bdi>
  );
  return isRemoteHandle(handle) ? <span class="remote-handle">{text}</span> : text;
}
