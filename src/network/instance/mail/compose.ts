import { translatorOf } from '../../../i18n/catalogue.ts';
import type { Language } from '../../../i18n/text.ts';
import { sanitizeLine } from '../../../text/control-characters.ts';
import { imageUrlsOf, type AboutSite, type Appearance } from '../about/about.ts';
import { renderHtml, type Block } from './html.ts';

/** The content of an email. Paths are relative to the site's URL and are rendered as links. */
export interface MailContent {
  readonly subject: string;
  /** Paragraphs. A quote is put on one line, so that its author cannot imitate a paragraph from the site. */
  readonly text: readonly (string | { readonly quote: string } | { readonly path: string; readonly label?: string | undefined })[];
  /** A link to show below the text. */
  readonly path?: string;
  /** The text of that link in HTML. The default invites the reader to open the site. */
  readonly label?: string;
  /** Where a POST request unsubscribes the recipient (RFC 8058). */
  readonly unsubscribePath?: string;
  /** The email is dropped if it cannot be sent within this time. */
  readonly ttlMs?: number;
}

/** `site` is the site's name. */
export type MailTemplate = (t: ReturnType<typeof translatorOf>, site: string) => MailContent;

/** A rendered email. */
export interface Message {
  readonly senderName: string;
  readonly language: Language;
  readonly subject: string;
  readonly text: string;
  readonly html: string;
  readonly unsubscribeUrl?: string;
}

export interface MailSite extends Partial<Appearance> {
  readonly name: string;
  readonly url: string;
}

export async function readMailSite(about: Pick<AboutSite, 'read' | 'appearance'>, url: string): Promise<MailSite> {
  return { name: (await about.read()).name, url, ...(await about.appearance()) };
}

/** Renders the same content as text and HTML. */
export function compose(template: MailTemplate, language: Language, site: MailSite) {
  const t = translatorOf(language);
  const name = sanitizeLine(site.name);
  const { subject, text, path, label, unsubscribePath, ttlMs } = template(t, site.name);
  const blocks = [...text, ...(path === undefined ? [] : [{ path, label }])].map((part): Block => {
    if (typeof part === 'string') return { text: withoutOverrides(part) };
    if ('quote' in part) return { quote: sanitizeLine(part.quote) };
    return { url: `${site.url}/${part.path}`, label: part.label ?? t('mail.open', { site: name }) };
  });
  const logoUrl = imageUrlsOf(site, site.url).wideLogoUrl;
  const heading = sanitizeLine(subject);
  const message: Message = {
    senderName: name,
    language,
    subject: heading,
    text: `${blocks.map(toPlainText).join('\n\n')}\n`,
    html: renderHtml({ language, name, logoUrl, accentColor: site.accentColor ?? null, heading, blocks }),
    ...(unsubscribePath && { unsubscribeUrl: `${site.url}/${unsubscribePath}` }),
  };
  return { message, ttlMs };
}

/** A name can be in any paragraph. Translations use isolates themselves, and those cannot reverse letters. */
const withoutOverrides = (text: string): string => text.replaceAll(/[\u202A-\u202E]/g, '');

function toPlainText(block: Block): string {
  if ('quote' in block) return `> ${block.quote}`;
  return 'url' in block ? block.url : block.text;
}
