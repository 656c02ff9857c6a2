import { translatorOf } from '../../i18n/catalogue.ts';
import { directionOf } from '../../i18n/text.ts';
import type { About } from '../../network/instance/about/about.ts';
import { html } from '../../platform/html.ts';
import type { Content, Html } from '../../platform/html.ts';

/** What a page says to readers without JavaScript, and to programs that show a preview of a link. */
export interface PageContent {
  readonly title: string;
  /** For previews, at most some 200 characters. */
  readonly description?: string;
  /** The one address of this page. */
  readonly url?: string;
  readonly kind?: 'profile' | 'article';
  /** For previews. Without one, they show that of the site. */
  readonly image?: PreviewImage | undefined;
  /** Search engines shall not list it. */
  readonly unlisted?: boolean;
  readonly body: Html;
}

export interface PreviewImage {
  readonly url: string;
  readonly description: string | null;
  readonly width?: number;
  readonly height?: number;
  /** It is what the page is about, and no sign beside its title. */
  readonly isLarge?: boolean;
}

/** Makes pages out of the site's own `index.html`, whose scripts take over where there are any. */
export function createSitePage(index: string): (path: string, content: PageContent, publicUrl: string, site: About) => string {
  const title = /<title>[^<]*<\/title>/;
  return (path, content, publicUrl, site) => {
    // Addresses in the page are relative to the root of the site, which may stand below a path of a proxy.
    const depth = path.split('/').length - 2;
    // Without a base, those in the page as it stands, such as the icon, would move with each place that the scripts go to.
    const base = html`<base href="${'../'.repeat(depth) || './'}" />`.markup;
    const unscripted = html`<noscript><main class="plain">${content.body}${footerOf(site)}</main></noscript>`.markup;
    const image = content.image ?? {
      url: `${publicUrl}/preview.png`,
      description: translatorOf(site.language)('page.previewAlt'),
    };
    return index
      .replace('<html lang="en"', `<html lang="${site.language}" dir="${directionOf(site.language)}"`)
      .replace(title, () => headOf(content, image, site).markup)
      .replace('<head>', (head) => head + base)
      .replace('<body>', (body) => body + unscripted);
  };
}

function footerOf({ name, language }: About): Html {
  const t = translatorOf(language);
  return html`<footer><a href="./about">${t('about.title', { site: name })}</a> · <a href="./privacy">${t('privacy.title')}</a></footer>`;
}

function headOf({ title, description, url, kind, unlisted }: PageContent, image: PreviewImage, site: About): Html {
  const properties: [string, Content][] = [
    ['og:site_name', site.name],
    ['og:title', title],
    ['og:description', description],
    ['og:url', url],
    ['og:type', kind ?? 'website'],
    ['og:image', image.url],
    ['og:image:width', image.width],
    ['og:image:height', image.height],
    ['og:image:alt', image.description],
  ];
  return html`<title>${title}</title>
    ${description && html`<meta name="description" content="${description}" />`} ${url && html`<link rel="canonical" href="${url}" />`}
    ${unlisted && html`<meta name="robots" content="noindex" />`}
    ${properties.map(([name, value]) => value && html`<meta property="${name}" content="${value}" />`)}
    <meta name="site-description" content="${site.description}" />
    <meta name="twitter:card" content="${image.isLarge ? 'summary_large_image' : 'summary'}" />
    <noscript><link rel="stylesheet" href="./plain.css" /></noscript>`;
}
