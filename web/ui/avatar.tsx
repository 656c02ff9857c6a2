import { memo } from 'preact/compat';
import { plumageOf } from './plumage.ts';
import './avatar.css';

/** The default avatar: a starling whose colors and shape are derived from the handle. */
export const Avatar = memo(function Avatar({ handle, size = 'm' }: { readonly handle: string; readonly size?: 's' | 'm' | 'l' }) {
  const { sky, body, wing, speckles, looksLeft, beak, scene, breast, crest } = plumageOf(handle);
  return (
    <svg class={`avatar ${size}`} viewBox="0 0 40 40" aria-hidden="true">
      <rect width="40" height="40" fill={sky} />
      <g transform={looksLeft ? 'translate(40 0) scale(-1 1)' : undefined}>
        <path d={scene} fill="#fff" opacity=".5" />
        <path d={crest} fill={wing} />
        <path d="M30.5 14.8 36.5 17.6 30 19.6z" fill={beak} />
        <path d="M2 38c3.5-4 6-8.5 8-13.5C12.8 16.5 17.5 9 24.5 9c5 0 8 3.6 8 8.3 0 5-1.5 9.2-4 12.7-2.5 3.5-5 6-6 10H2z" fill={body} />
        {breast !== '' && (
          <path d="M32.2 20c-.5 4-1.8 7.3-3.7 10-2.5 3.5-5 6-6 10h-5c1.5-7 5-12 8.5-15.5C28 22.5 30 21 32.2 20z" fill={breast} />
        )}
        <path d="M0 40c5-3.5 8-9 10.5-14 2.6-5.2 7-7.2 11-5.7C20.5 30 14 37 8 40z" fill={wing} />
        <circle cx="26.8" cy="15.5" r="1.5" fill="#fff" />
        <circle cx="27.2" cy="15.5" r=".8" fill="#111" />
        <path d={speckles} stroke="#fff" stroke-width="1.3" stroke-linecap="round" opacity=".75" />
      </g>
    </svg>
  );
});
