import { normalizeHost } from './addresses.ts';

/** From the strictest. `none` only applies the flags. `allow` is the same, but also admits a domain in allow-list mode. */
export const severities = ['suspend', 'limit', 'none', 'allow'] as const;
export type Severity = (typeof severities)[number];

export interface DomainRule {
  readonly domain: string;
  readonly severity: Severity;
  readonly rejectMedia: boolean;
  readonly rejectReports: boolean;
  readonly comment: string;
}

/** Also accepts a URL and `*.example.org`. An account's address is invalid, so that nobody blocks a whole server by mistake. */
export function parseDomain(input: string): string | undefined {
  const text = input.trim();
  return normalizeHost(/^https?:\/\/([^/?#]*)/i.exec(text)?.[1] ?? text.replace(/^\*?\./, ''));
}

export const isStricter = (first: Severity, second: Severity): boolean => severities.indexOf(first) < severities.indexOf(second);

/** A part of a domain stays as it is, because the URL parser would turn a number into an IP address. */
export function toDomainSearch(input: string): string {
  const text = input.trim().toLowerCase();
  return /^[\w.:-]*$/.test(text) ? text : (parseDomain(text) ?? encodeURIComponent(text.replaceAll(/\p{C}/gu, '')));
}
