import './remote.css';

/** A remote handle wraps on a line of its own. Truncating it would hide the domain, and let its owner pass for a local user. */
export function UserHandle({ handle }: { readonly handle: string }) {
  const [name, host] = handle.split('@');
  const text = (
    <bdi dir="ltr" translate={false}>
      @{name}
      {host && (
        <>
          <wbr />@{host}
        </>
      )}
    </bdi>
  );
  return host ? <span class="remote-handle">{text}</span> : text;
}
