import { t } from '../../base/texts.ts';

/** The number of new items behind a link. */
export function Badge({ count }: { readonly count: number }) {
  if (count === 0) return null;
  return (
    <b class="badge">
      <bdi dir="ltr">{count > 99 ? '99+' : count}</bdi>
      <span class="visually-hidden"> {t('nav.unread')}</span>
    </b>
  );
}
