import type { AccountKey } from '../../../platform/handle.ts';
import { isTimedId, parseAccountKey } from '../../../events/ids.ts';

// Other servers store these URIs forever, so their form must never change.

export const actorUri = (origin: string, key: AccountKey): string => `${origin}/users/${key}`;

/** The actor that represents the server itself. It signs fetches and forwarded reports. */
export const serverActorUri = (origin: string): string => `${origin}/actor`;

export const keyUri = (actor: string): string => `${actor}#main-key`;

/** The URI of a post or a direct message. */
export const objectUri = (origin: string, id: string): string => `${origin}/objects/${id}`;

export const repliesUri = (origin: string, id: string): string => `${objectUri(origin, id)}/replies`;

export const isLocalUri = (origin: string, uri: string): boolean => new URL(uri).origin === origin;

export function parseActorUri(origin: string, uri: string): AccountKey | undefined {
  const prefix = actorUri(origin, '' as AccountKey);
  return uri.startsWith(prefix) ? parseAccountKey(uri.slice(prefix.length)) : undefined;
}

export function parseObjectUri(origin: string, uri: string): string | undefined {
  const prefix = objectUri(origin, '');
  const id = uri.slice(prefix.length);
  return uri.startsWith(prefix) && isTimedId(id) ? id : undefined;
}

/** It starts with the actor, so that a response which names only this id can be matched to them. */
export const activityUri = (actor: string, key: string): string => `${actor}/activities/${key}`;
