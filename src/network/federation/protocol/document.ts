import { limits } from '../../../config/limits.ts';
import { isRecord, parseRecord } from '../../../platform/json.ts';
import { parseUrl } from '../../../text/parse-url.ts';

// ActivityStreams is read as plain JSON, so no JSON-LD context is ever fetched. Any property may be absent, null, one value or a list, and a
// reference may be a URI or an embedded object.

/** An activity, an actor or an object. Nothing in it has been validated. */
export type Document = Readonly<Record<string, unknown>>;

export const activityStreams = 'https://www.w3.org/ns/activitystreams';
export const publicCollection = `${activityStreams}#Public`;
export const activityMediaType = 'application/activity+json';

/** Returns undefined unless the body is a JSON object within the nesting limit. */
export function parseDocument(body: Buffer): Document | undefined {
  const text = new TextDecoder().decode(body);
  return isTooDeep(text) ? undefined : parseRecord(text);
}

function isTooDeep(json: string): boolean {
  let [depth, isInString] = [0, false];
  for (let index = 0; index < json.length; index += 1) {
    const character = json[index];
    if (character === '\\') index += 1;
    else if (character === '"') isInString = !isInString;
    else if (isInString) continue;
    else if (character === '}' || character === ']') depth -= 1;
    else if ((character === '{' || character === '[') && ++depth > limits.federationDocumentDepthMax) return true;
  }
  return false;
}

export function listOf(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  return value === undefined || value === null ? [] : [value];
}

export const documentsOf = (value: unknown): Document[] => listOf(value).filter(isRecord);

export const documentOf = (value: unknown): Document | undefined => listOf(value).find(isRecord);

export const stringOf = (value: unknown): string | undefined => listOf(value).find((each) => typeof each === 'string');

export function hasType(document: Document | undefined, ...types: readonly string[]): boolean {
  return listOf(document?.['type']).some((type) => typeof type === 'string' && types.includes(type));
}

/** The HTTP and HTTPS URIs that a property refers to. They are not normalized, because ids are derived from them. */
export function urisOf(value: unknown): string[] {
  return listOf(value)
    .map((each) => (isRecord(each) ? (each['id'] ?? each['href']) : each))
    .filter(isUri);
}

export const uriOf = (value: unknown): string | undefined => urisOf(listOf(value)[0])[0];

/** Excludes credentials, backslashes and white space, about which URL parsers disagree. */
const uriPattern = /^https?:\/\/[^\s\p{C}/?#@\\]+(?:[/?#][^\s\p{C}]*)?$/u;

export function isUri(value: unknown): value is string {
  return (
    typeof value === 'string' && value.length <= limits.federationUriLengthMax && uriPattern.test(value) && parseUrl(value) !== undefined
  );
}

/** A server speaks only for URIs of its own origin. */
export const haveSameOrigin = (first: string, second: string): boolean => new URL(first).origin === new URL(second).origin;

/** In lower case and ASCII, with the port unless it is the default. */
export const hostOf = (uri: string): string => new URL(uri).host;

export const withoutFragment = (uri: string): string => uri.split('#', 1)[0]!;
