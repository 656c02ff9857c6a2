import { translatorOf } from '../../../i18n/catalogue.ts';
import { directionOf } from '../../../i18n/text.ts';
import type { Language } from '../../../i18n/text.ts';

/** What a mail says. A path is relative to the site, and becomes a link. */
export interface MailContent {
  readonly subject: string;
  /** Paragraphs. */
  readonly text: readonly (string | { readonly path: string })[];
  /** Stands below the text. */
  readonly path?: string;
  /** After this it is not worth sending. */
  readonly goodForMs?: number;
}

/** `site`: its name. */
export type MailTemplate = (t: ReturnType<typeof translatorOf>, site: string) => MailContent;

/** A letter as it is sent. */
export interface Message {
  readonly senderName: string;
  readonly language: Language;
  readonly subject: string;
  readonly text: string;
  readonly html: string;
}

/** The HTML says the same as the text: plain text cannot tell a mail program that it runs from right to left. */
export function compose(write: MailTemplate, language: Language, site: { readonly name: string; readonly url: string }) {
  const { subject, text, path, goodForMs } = write(translatorOf(language), site.name);
  const parts = [...text, ...(path === undefined ? [] : [{ path }])];
  const plain = (part: (typeof parts)[number]) => (typeof part === 'string' ? part : `${site.url}/${part.path}`);
  const paragraphs = parts.map((part) => {
    const shown = plain(part).replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
    return typeof part === 'string' ? `<p>${shown.replaceAll('\n', '<br>')}</p>` : `<p><a dir="ltr" href="${shown}">${shown}</a></p>`;
  });
  const message: Message = {
    senderName: oneLine(site.name),
    language,
    subject: oneLine(subject),
    text: `${parts.map(plain).join('\n\n')}\n`,
    html: `<div lang="${language}" dir="${directionOf(language)}">\n${paragraphs.join('\n')}\n</div>\n`,
  };
  return { message, goodForMs };
}

const oneLine = (text: string): string => text.replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, ' ');
