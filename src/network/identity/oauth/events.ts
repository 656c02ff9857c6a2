import { defineEvent, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { StreamName } from '../../../events/ids.ts';

/** Holds one event. */
export const appStreamOf = (appId: string): StreamName => `app-${appId}` as StreamName;

export const oauthEvents = {
  /** A user has authorized the app for the first time. Many users can share an app, so the event names none. */
  AppAuthorized: defineEvent('AppAuthorized', {
    generation: 5,
    fields: {
      appId: field.nonEmptyText,
      /** The SHA-256 of the client secret, in hexadecimal. */
      secretHash: field.text,
      name: field.text,
      website: field.text.orNull(),
      redirectUris: field.text.list(),
      scopes: field.text.list(),
    },
    affects: [],
    ifUndone: 'harmless',
  }),
};

export type AppAuthorized = EventOf<typeof oauthEvents, 'AppAuthorized'>;
