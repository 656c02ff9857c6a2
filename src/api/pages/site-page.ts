import { translatorOf } from '../../i18n/catalogue.ts';
import { directionOf } from '../../i18n/text.ts';
import { imageUrlsOf, type Appearance } from '../../network/instance/about/about.ts';
import { paletteOf } from '../../network/instance/about/accent.ts';
import type { About } from '../../network/instance/about/settings.ts';
import { html, type Content, type Html } from '../../platform/html.ts';
import { linkToAccent } from './accent.ts';

/** A page's server-rendered content, for visitors without JavaScript and for link previews. */
export interface PageContent {
  readonly title: string;
  /** For link previews. At most about 200 characters. */
  readonly description?: string;
  /** The canonical URL. */
  readonly url?: string;
  /** The URI of the same content in ActivityPub. */
  readonly alternate?: string | undefined;
  /** The links of a profile. With `rel="me"`, those sites can verify their links to it. */
  readonly ownUrls?: readonly string[];
  readonly kind?: 'profile' | 'article';
  /** For link previews. Defaults to the site's image. */
  readonly image?: PreviewImage | undefined;
  /** Adds `noindex` for search engines. */
  readonly unlisted?: boolean;
  readonly body: Html;
}

export interface PreviewImage {
  readonly url: string;
  readonly description: string | null;
  readonly width?: number;
  readonly height?: number;
  /** Shows the image as a large card instead of a thumbnail. */
  readonly isLarge?: boolean;
}

const membersOnlyTags = '<meta name="members-only" content="true" /><meta name="robots" content="noindex" />';

/** Renders pages from the web client's `index.html`. The client takes over if JavaScript is enabled. */
export function createSitePage(
  index: string,
  backendOnly = false,
  federationHost?: string,
  sendsPush = false,
): (
  path: string,
  content: PageContent,
  publicUrl: string,
  site: About &
    Appearance & {
      readonly postLength: number;
      readonly mediaPerPost: number;
      readonly reactionEmojis: readonly string[];
      readonly isSmallCommunity: boolean;
    },
  isMembersOnly: boolean,
) => string {
  const title = /<title>[^<]*<\/title>/;
  const mode = backendOnly ? '<meta name="backend-only" content="true" />' : '';
  const federation = federationHost ? html`<meta name="federation-host" content="${federationHost}" />`.markup : '';
  const push = sendsPush ? '<meta name="sends-push" content="true" />' : '';
  return (path, content, publicUrl, site, isMembersOnly) => {
    // URLs in the page are relative to the site's root, which may be behind a path prefix.
    const depth = path.split('/').length - 2;
    // Without `<base>`, relative URLs such as the icon's would change with client-side navigation.
    const base = html`<base href="${'../'.repeat(depth) || './'}" />`.markup;
    const noscript = html`<noscript><main class="plain">${content.body}${renderFooter(site)}</main></noscript>`.markup;
    const postLength = html`<meta name="post-length" content="${site.postLength}" />`.markup;
    const emojis = html`<meta name="reaction-emojis" content="${site.reactionEmojis.join(' ')}" />`.markup;
    const mediaPerPost = html`<meta name="media-per-post" content="${site.mediaPerPost}" />`.markup;
    const community = site.isSmallCommunity ? '<meta name="small-community" content="true" />' : '';
    const image = content.image ?? previewImageOf(site, publicUrl);
    return applyAppearance(index, site)
      .replace('<html lang="en"', `<html lang="${site.language}" dir="${directionOf(site.language)}"`)
      .replace(title, () => renderHead(content, image, site).markup)
      .replace(
        '<head>',
        (head) =>
          head + base + mode + federation + push + postLength + mediaPerPost + emojis + community + (isMembersOnly ? membersOnlyTags : ''),
      )
      .replace('<body>', (body) => body + noscript);
  };
}

function previewImageOf(site: About & Appearance, publicUrl: string): PreviewImage {
  const { coverUrl, iconUrl } = imageUrlsOf(site, publicUrl);
  if (coverUrl) return { url: coverUrl, description: site.name, isLarge: true };
  if (iconUrl) return { url: iconUrl, description: site.name };
  return { url: `${publicUrl}/preview.png`, description: translatorOf(site.language)('page.previewAlt') };
}

function applyAppearance(index: string, appearance: Appearance): string {
  const { iconUrl, wideLogoUrl, coverUrl } = imageUrlsOf(appearance, '.');
  let page = index;
  if (iconUrl) page = page.replace(/<link rel="(icon|apple-touch-icon)"[^>]*>/g, `<link rel="$1" href="${iconUrl}" type="image/webp" />`);
  if (appearance.accentColor) {
    const { light, dark } = paletteOf(appearance.accentColor);
    page = page.replace(/(?<=<meta name="theme-color" content=")[^"]*(?=[^>]*(light|dark))/g, (_, theme) =>
      theme === 'light' ? light.accent : dark.soft,
    );
  }
  const images = Object.entries({ logo: wideLogoUrl, cover: coverUrl }).map(
    ([name, url]) => url && html`<meta name="${name}" content="${url}" />`,
  );
  return page.replace('</head>', (end) => html`${images}${linkToAccent(appearance.accentColor)}`.markup + end);
}

function renderFooter({ name, language }: About): Html {
  const t = translatorOf(language);
  return html`<footer><a href="./about">${t('about.title', { site: name })}</a> · <a href="./privacy">${t('privacy.title')}</a></footer>`;
}

function renderHead(
  { title, description, url, alternate, ownUrls = [], kind, unlisted }: PageContent,
  image: PreviewImage,
  site: About,
): Html {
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
    ${alternate && html`<link rel="alternate" type="application/activity+json" href="${alternate}" />`}
    ${ownUrls.map((href) => html`<link rel="me" href="${href}" />`)} ${unlisted && html`<meta name="robots" content="noindex" />`}
    ${properties.map(([name, value]) => value && html`<meta property="${name}" content="${value}" />`)}
    <meta name="site-description" content="${site.description}" />
    <meta name="twitter:card" content="${image.isLarge ? 'summary_large_image' : 'summary'}" />
    <noscript><link rel="stylesheet" href="./plain.css" /></noscript>`;
}
