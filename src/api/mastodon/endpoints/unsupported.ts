import { route } from '../route.ts';
import { unsupported } from '../transport/errors.ts';

/** These return empty lists, because a 404 makes apps show errors or fail to start. */
const emptyLists = [
  'accounts/:id/endorsements',
  'accounts/:id/featured_tags',
  'accounts/:id/identity_proofs',
  'custom_emojis',
  'endorsements',
  'featured_tags',
  'featured_tags/suggestions',
  '/api/v2/filters/:id/statuses',
  'timelines/link',
  'trends/links',
];

/** Each key completes the message "This server does not support …". */
export const routesByFeature: Readonly<Record<string, readonly Parameters<typeof route>[0][]>> = {
  'reactions to announcements': ['PUT announcements/:id/reactions/:name', 'DELETE announcements/:id/reactions/:name'],
  'featured profiles': ['POST accounts/:id/pin', 'POST accounts/:id/unpin', 'POST accounts/:id/endorse', 'POST accounts/:id/unendorse'],
  'featured hashtags': ['POST featured_tags', 'DELETE featured_tags/:id', 'POST tags/:name/feature', 'POST tags/:name/unfeature'],
  'filtering individual posts. Mute the thread or a word instead': ['POST /api/v2/filters/:id/statuses'],
  collections: ['POST collections'],
  translations: ['POST statuses/:id/translate'],
  'dismissing suggestions. Mute an account to stop it from being suggested': ['DELETE suggestions/:id'],
};

export const unsupportedRoutes = [
  ...emptyLists.map((path) => route(`GET ${path}`, null, () => [])),
  // Mastodon 3.0 replaced this route with the `card` of a status.
  route('GET statuses/:id/card', null, () => ({})),
  route('GET annual_reports', null, () => ({ annual_reports: [], accounts: [], statuses: [] })),
  ...Object.entries(routesByFeature).flatMap(([feature, lines]) =>
    lines.map((line) => route(line, null, () => Promise.reject(unsupported(feature)))),
  ),
];
