import { encode } from 'uqr';
import { t } from '../../../base/texts.ts';

/** Always black on white, with the quiet zone that scanners need. It scrolls into view, because a phone's bar could cover it. */
export function QrCode({ url }: { readonly url: string }) {
  const { size, data } = encode(url, { ecc: 'M', border: 4 });
  const modules = data.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : []))).join('');
  return (
    <details class="qr-code" onToggle={({ currentTarget }) => currentTarget.open && currentTarget.scrollIntoView({ block: 'center' })}>
      <summary>{t('invitations.qrCode')}</summary>
      <svg role="img" aria-label={t('invitations.qrCode')} viewBox={`0 0 ${size} ${size}`} shape-rendering="crispEdges">
        <rect width={size} height={size} fill="#fff" />
        <path d={modules} fill="#000" />
      </svg>
    </details>
  );
}
