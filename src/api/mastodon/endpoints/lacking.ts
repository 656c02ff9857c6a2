import { route } from '../route.ts';
import { lacking } from '../transport/refusal.ts';

/** On a 404 apps show errors, or do not start. */
const emptyLists = [
  'accounts/:id/endorsements',
  'accounts/:id/featured_tags',
  'accounts/:id/identity_proofs',
  'announcements',
  'custom_emojis',
  'directory',
  'domain_blocks',
  'endorsements',
  'featured_tags',
  'featured_tags/suggestions',
  '/api/v2/filters/:id/statuses',
  'notifications/requests',
  'scheduled_statuses',
  'trends',
  'trends/links',
  'trends/statuses',
  'trends/tags',
];

/** By what "this server has no". */
const refused: Readonly<Record<string, readonly Parameters<typeof route>[0][]>> = {
  'featured profiles': ['POST accounts/:id/pin', 'POST accounts/:id/unpin', 'POST accounts/:id/endorse', 'POST accounts/:id/unendorse'],
  'featured hashtags': ['POST featured_tags', 'DELETE featured_tags/:id', 'POST tags/:name/feature', 'POST tags/:name/unfeature'],
  'ties to other servers, so there is no domain to block': ['POST domain_blocks', 'DELETE domain_blocks'],
  'filters for single posts: mute the conversation or a word': ['POST /api/v2/filters/:id/statuses'],
  'rule for who may quote: revoke a quote instead': ['PUT statuses/:id/interaction_policy'],
  'scheduled posts': ['PUT scheduled_statuses/:id', 'DELETE scheduled_statuses/:id'],
  translations: ['POST statuses/:id/translate'],
  'way to dismiss a suggestion: whom you mute is not suggested': ['DELETE suggestions/:id'],
};

export const lackingRoutes = [
  ...emptyLists.map((path) => route(`GET ${path}`, null, () => [])),
  route('GET statuses/:id/card', null, () => ({})),
  ...Object.entries(refused).flatMap(([what, lines]) => lines.map((line) => route(line, null, () => Promise.reject(lacking(what))))),
];
