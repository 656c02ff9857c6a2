import { domain } from './links.ts';
import { parseUrl } from './parse-url.ts';
import { textParts } from './text-parts.ts';

/** A mention with its server. The host is matched as far as it goes, so that `@ada@example.org.uk` is never taken for `example.org`. */
const qualifiedMention = new RegExp(String.raw`(?<![\p{Cased}\d_/@])(@\w[\w.]{0,29})@((?:${domain}|[\w-]+)(?::\d+)?@?)`, 'gu');

/**
 * Rewrites `@ada@HOST` to `@ada` where HOST is this server. Mentions are derived from the stored text, and that must not depend on the public URL,
 * which can change. So the host is removed before a text is stored. `nameOf` can choose another name, or keep the address with undefined.
 */
export function shortenLocalMentions(text: string, publicUrl: string, nameOf = (name: string): string | undefined => name): string {
  if (!/@[\w.]{1,30}@/.test(text)) return text;
  const own = new URL(publicUrl);
  const shorten = (mention: string, handle: string, typedHost: string): string => {
    const host = parseUrl(`${own.protocol}//${typedHost}`)?.host;
    const name = host === own.host || host === own.hostname ? nameOf(handle.slice(1)) : undefined;
    return name === undefined ? mention : `@${name}`;
  };
  return textParts(text)
    .map((part) => (part.type === 'text' ? part.text.replaceAll(qualifiedMention, shorten) : part.text))
    .join('');
}
