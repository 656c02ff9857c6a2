import { t } from '../../base/texts.ts';

/** The number of new items behind a link. */
export function Badge({ count, max = 99 }: { readonly count: number; readonly max?: number }) {
  if (count === 0) return null;
  return (
    <b class="badge">
      <bdi dir="ltr">{count > max ? `${max}+` : count}</bdi>
      <span class="visually-hidden"> {t('nav.unread')}</span>
    </b>
  );
}
