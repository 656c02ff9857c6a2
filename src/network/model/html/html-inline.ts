import { parseUrl } from '../../../text/parse-url.ts';

// The plain text for the inline elements whose meaning would be lost without their markup.

export interface HtmlOptions {
  /** A mention that Mastodon shows as `@ada` becomes `@ada@example.org`. */
  readonly qualifyMentions?: boolean;
  /** Returns the text for a link whose label starts with "@", or undefined for the default. */
  readonly rewriteMention?: (label: string, url: URL) => string | undefined;
  /** The URLs of images that are shown as attachments, and are therefore left out of the text. */
  readonly attachedUrls?: readonly string[];
}

type Attributes = Readonly<Record<string, string>>;

/** Their targets are shown as text. Any other scheme, such as `javascript:`, is dropped. */
const otherSchemes = /^(?:mailto|tel|xmpp|matrix|ircs?|gemini|gopher|ftp|magnet|ipfs|ipns|dat|ssb):(?:\/\/)?(?=\S+$)/i;

export function linkToText(label: string, attributes: Attributes, { qualifyMentions, rewriteMention }: HtmlOptions): string {
  const { href = '', class: classes = '', rel = '' } = attributes;
  if (otherSchemes.test(href)) {
    if (label === '') return href;
    return label === href || label === href.replace(otherSchemes, '') ? label : `${label} (${href})`;
  }
  const url = /^https?:/i.test(href) ? parseUrl(href) : undefined;
  if (!url) return label;
  const mention = label.startsWith('@') && rewriteMention?.(label, url);
  if (mention) return mention;
  if (qualifyMentions && /\bmention\b/.test(classes) && /^@[^\s@]+$/.test(label)) return `${label}@${url.host}`;
  if (/^[@#\uff20\uff03]\S+$/.test(label) || label === href) return label;
  // Friendica puts the "@" or "#" before the link.
  if (label !== '' && (/\b(?:mention|hashtag)\b/.test(classes) || /\btag\b/.test(rel))) return label;
  if (label.startsWith('www.') && href.endsWith(`//${label}`)) return label;
  // Some servers shorten the URL that they display.
  const shown = withoutScheme(label).replace(/(?:…|\.{3})$/, '');
  const isUrl = label === '' || (shown.includes('.') && withoutScheme(href).startsWith(shown)) || parseUrl(label)?.href === url.href;
  return isUrl ? href : `${label} (${href})`;
}

const withoutScheme = (url: string): string => url.replace(/^(?:https?:\/\/)?(?:www\.)?/i, '');

/** An image becomes its description and a link. An emoji, or the label of another link, needs only the description. */
export function imageToText({ src = '', alt = '', class: classes = '' }: Attributes, isInLink: boolean, options: HtmlOptions): string {
  const description = alt.trim();
  if (isInLink || /emoji|smiley/.test(classes) || /^:[\w-]+:$/.test(description)) return description;
  if (options.attachedUrls?.includes(src)) return '';
  if (!/^https?:\S+$/i.test(src)) return description;
  return description === '' ? ` ${src} ` : `${description} (${src})`;
}

export const markedTags = /^(?:del|s|strike|sup|sub)$/;

const digits = '0123456789+-−';
const smallDigits = { sup: '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻', sub: '₀₁₂₃₄₅₆₇₈₉₊₋₋' };

/** Marks struck-out text as Markdown does, and superscripts and subscripts as in `10³` or `x^(n)`. */
export function markText(tag: string, text: string): string {
  const core = text.trim();
  if (core === '') return text;
  const start = text.indexOf(core);
  return text.slice(0, start) + mark(tag, core) + text.slice(start + core.length);
}

function mark(tag: string, text: string): string {
  // A tilde would become part of a URL.
  if (tag !== 'sup' && tag !== 'sub') return text.includes('://') ? `~~ ${text} ~~` : `~~${text}~~`;
  if (/^[\d+−-]+$/.test(text)) return text.replaceAll(/./g, (digit) => smallDigits[tag].charAt(digits.indexOf(digit)));
  return `${tag === 'sup' ? '^' : '_'}(${text})`;
}
