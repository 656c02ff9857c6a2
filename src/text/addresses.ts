import { parseUrl } from './parse-url.ts';
import { textParts, type TextPart } from './text-parts.ts';
import { normalizeHandle } from './handles.ts';

// A remote user's handle is their address, `name@host`. It never passes to anyone else, so a second account with the same
// address gets the handle `name~2@host`.

export const addressLengthMax = 400;
const address = /^(?:acct:|@)?([\p{L}\p{N}_][\p{L}\p{M}\p{N}_.-]{0,99}(?:~\d{1,2})?)@([^@]+)$/u;

export const isRemoteHandle = (handle: string): boolean => handle.includes('@');

/** Undefined for a local handle. */
export const hostOfHandle = (handle: string): string | undefined => handle.split('@')[1];

/** The address by which other servers know a remote user. */
export const addressOfHandle = (handle: string): string => handle.replace(/~\d+@/, '@');

/** The address of a local or remote user. */
export const fullAddress = (handle: string, ownHost: string): string =>
  isRemoteHandle(handle) ? addressOfHandle(handle) : `${handle}@${ownHost}`;

/** Converts a typed or pasted address, with or without a leading "@", to a handle. */
export function normalizeAddress(input: string): string | undefined {
  if (input.length > addressLengthMax) return undefined;
  const plain = input.normalize('NFKC').replaceAll(/\p{Default_Ignorable_Code_Point}/gu, '');
  const [, name, typedHost = ''] = address.exec(plain.trim().toLowerCase()) ?? [];
  const host = normalizeHost(typedHost);
  return name && host && `${name}@${host}`;
}

/** Returns the host in lower case and ASCII, with its port but without a trailing dot. */
export function normalizeHost(input: string): string | undefined {
  const host = /^[^\s/\\?#@%]{1,260}$/.test(input) ? parseUrl(`https://${input}`)?.host.replace(/\.(?=:|$)/, '') : undefined;
  return host !== undefined && host.length <= 260 && /^[\w-]+(?:\.[\w-]+)*(?::\d+)?$/.test(host) ? host : undefined;
}

const addressInText =
  /(?<![\p{Cased}\d_/@])@[\p{L}\p{N}_][\p{L}\p{M}\p{N}_.-]{0,99}(?:~\d{1,2})?@[\p{Cased}\d-]{1,63}(?:\.[\p{Cased}\d-]{1,63}){0,10}(?::\d{1,5})?/u;

/** It ends where `textParts` ends a mention. "@ann.See you" lacks a space, so a name that starts in lower case has no capital after a dot. */
const dottedInText =
  /(?<![\p{Cased}\d_/@])(?<![\p{L}\p{M}\p{N}_][$%&*+=^~-]{1,8})@(?![a-z][\w.]{0,28}\.[A-Z])\w{1,28}(?:\.\w{1,28}){1,14}(?![\p{Cased}\u0300-\u036f\w@]|[.\-\u2010\u2011][\p{L}\p{N}_]|:\/\/)/u;

const longMentions = new RegExp(`(?<address>${addressInText.source})|${dottedInText.source}`, 'gu');

/** Like `textParts`, but `@name@host` and `@ann.smith`, which could be a domain, are mentions too if `isKnown` accepts their handle. */
export function textPartsWithAddresses(text: string, isKnown: (handle: string) => boolean): TextPart[] {
  const parts: TextPart[] = [];
  let end = 0;
  for (const { 0: found, index, groups } of text.includes('@') ? text.matchAll(longMentions) : []) {
    const handle = groups!['address'] ? normalizeAddress(found) : normalizeHandle(found);
    if (handle === undefined || !isKnown(handle) || /\/\/\S*$/.test(text.slice(Math.max(0, index - 200), index))) continue;
    parts.push(...textParts(text.slice(end, index)), { type: 'mention', text: found, handle });
    end = index + found.length;
  }
  return [...parts, ...textParts(text.slice(end))];
}

/** The local and remote handles that a text names, each once. */
export function handlesIn(text: string): string[] {
  return [...new Set(textPartsWithAddresses(text, () => true).flatMap((part) => (part.type === 'mention' ? part.handle : [])))];
}
