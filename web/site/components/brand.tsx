import { logoUrl, site } from '../../base/site.ts';
import { t } from '../../base/texts.ts';
import { siteUrl } from '../../base/urls.ts';

/** A name with more characters is set in smaller type, so that it is not cut off. */
const shortNameLengthMax = 20;

/** The site's logo and name, as a link to Home. */
export function Brand({ hidesName = false }: { readonly hidesName?: boolean }) {
  const isLong = site.name.length > shortNameLengthMax;
  return (
    <a class={isLong ? 'brand long' : 'brand'} href={siteUrl('/')} aria-label={t('nav.brand', { site: site.name })}>
      <img src={logoUrl.value ?? new URL('icon.svg', new URL(siteUrl('/'), location.origin)).href} alt="" width="36" height="36" />
      {!hidesName && (
        <span translate={false} dir="auto">
          {site.name}
        </span>
      )}
    </a>
  );
}
