import { defineEvent, isId, isText } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';

/** Holds one event. */
export const appStreamOf = (appId: string): StreamName => `app-${appId}` as StreamName;

/** A user has authorized the app for the first time. Many users can share an app, so the event names none. */
export type AppAuthorized = {
  readonly type: 'AppAuthorized';
  readonly appId: string;
  /** The SHA-256 of the client secret, in hexadecimal. */
  readonly secretHash: string;
  readonly name: string;
  readonly website: string | null;
  readonly redirectUris: readonly string[];
  readonly scopes: readonly string[];
};

const isTextList = (value: unknown): boolean => Array.isArray(value) && value.every(isText);

export const oauthEvents = {
  AppAuthorized: defineEvent<AppAuthorized, [string, string, string, string | null, readonly string[], readonly string[]]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ appId, secretHash, name, website, redirectUris, scopes }) => [appId, secretHash, name, website, redirectUris, scopes],
    fits: ([appId, secretHash, name, website, redirectUris, scopes, ...rest]) =>
      isId(appId) && [secretHash, name, website ?? ''].every(isText) && [redirectUris, scopes].every(isTextList) && rest.length === 0,
    fromFields: ([appId, secretHash, name, website, redirectUris, scopes]) => ({
      type: 'AppAuthorized',
      appId,
      secretHash,
      name,
      website,
      redirectUris,
      scopes,
    }),
  }),
};
