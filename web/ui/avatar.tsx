import { memo } from 'preact/compat';
import { drawBird, seedOf } from '../../src/media/plumage.ts';
import './avatar.css';

/** The default avatar, which the server also draws for apps. */
export const Avatar = memo(function Avatar({ handle, size = 'm' }: { readonly handle: string; readonly size?: 's' | 'm' | 'l' }) {
  return (
    <svg class={`avatar ${size}`} viewBox="0 0 40 40" aria-hidden="true" dangerouslySetInnerHTML={{ __html: drawBird(seedOf(handle)) }} />
  );
});
