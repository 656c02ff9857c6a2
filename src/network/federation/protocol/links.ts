import { Parser } from 'htmlparser2';

export type Link = Readonly<Record<string, string | undefined>>;

const linksMax = 200;

/** The attributes of the `link` elements in HTML or XML. Each tag is parsed alone, so the rest of the document costs nearly nothing. */
export function readLinkTags(markup: string): Link[] {
  const links: Link[] = [];
  for (const [tag] of markup.matchAll(/<link\s[^<>]{1,4000}>/gi)) {
    new Parser({ onopentag: (_, attributes) => void links.push(attributes) }).end(tag);
    if (links.length >= linksMax) break;
  }
  return links;
}

/**
 * The links of a `Link` header, with their parameters and `href`. The package `http-link-header` loses the link after a parameter without
 * a value, and needs quadratic time and memory for a long `rel`.
 */
export function readLinkHeader(header: string): Link[] {
  return [...header.matchAll(/<([^<>]*)>([^<]{0,500})/g)].slice(0, linksMax).map(([, href, parameters]) => {
    const pairs = [...parameters!.matchAll(/;\s*(\w+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^\s;,]+))/g)];
    return { ...Object.fromEntries(pairs.map(([, name, quoted, bare]) => [name!.toLowerCase(), quoted ?? bare])), href };
  });
}

export const hasRelation = ({ rel = '' }: Link, name: string): boolean => rel.toLowerCase().split(/\s+/).includes(name);
