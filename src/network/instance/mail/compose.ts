import { translatorOf } from '../../../i18n/catalogue.ts';
import { directionOf, type Language } from '../../../i18n/text.ts';
import { sanitizeLine } from '../../../text/control-characters.ts';

/** The content of an email. Paths are relative to the site's URL and are rendered as links. */
export interface MailContent {
  readonly subject: string;
  /** Paragraphs. */
  readonly text: readonly (string | { readonly path: string })[];
  /** A link to show below the text. */
  readonly path?: string;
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

/** Renders the same content as text and HTML. The HTML part is needed because plain text cannot declare a right-to-left direction. */
export function compose(template: MailTemplate, language: Language, site: { readonly name: string; readonly url: string }) {
  const { subject, text, path, unsubscribePath, ttlMs } = template(translatorOf(language), site.name);
  // A name can be in any paragraph. Translations use isolates themselves, and those cannot reverse letters.
  const withoutOverrides = text.map((part) => (typeof part === 'string' ? part.replaceAll(/[\u202A-\u202E]/g, '') : part));
  const parts = [...withoutOverrides, ...(path === undefined ? [] : [{ path }])];
  const plain = (part: (typeof parts)[number]) => (typeof part === 'string' ? part : `${site.url}/${part.path}`);
  const paragraphs = parts.map((part) => {
    const escaped = plain(part).replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
    return typeof part === 'string' ? `<p>${escaped.replaceAll('\n', '<br>')}</p>` : `<p><a dir="ltr" href="${escaped}">${escaped}</a></p>`;
  });
  const message: Message = {
    senderName: sanitizeLine(site.name),
    language,
    subject: sanitizeLine(subject),
    text: `${parts.map(plain).join('\n\n')}\n`,
    html: `<div lang="${language}" dir="${directionOf(language)}">\n${paragraphs.join('\n')}\n</div>\n`,
    ...(unsubscribePath && { unsubscribeUrl: `${site.url}/${unsubscribePath}` }),
  };
  return { message, ttlMs };
}
