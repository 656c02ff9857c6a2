import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { findOutsideData } from '../outside-data.ts';

/**
 * Returns the OpenAPI description from abraham/mastodon-openapi, with our corrections, if STARLING_TEST_DATA has it. Its license, the GFDL,
 * keeps it out of the repository.
 */
export function readOpenApi() {
  const file = findOutsideData('mastodon-openapi.json.gz');
  if (file === undefined) return undefined;
  // A quote without a status matches both quote schemas, so `oneOf` cannot be intended.
  const api = JSON.parse(gunzipSync(readFileSync(file)).toString().replaceAll('"oneOf"', '"anyOf"'));
  const { schemas } = api.components;
  // The description declares a single filter, but Mastodon returns an array.
  const filters = api.paths['/api/v1/filters'].get.responses[200].content['application/json'];
  filters.schema = { type: 'array', items: filters.schema };
  // Mastodon sends empty strings for the URLs that a card does not have.
  for (const name of ['author_url', 'provider_url', 'embed_url']) delete schemas.PreviewCard.properties[name].format;
  // The description gives a push subscription a string id, where Mastodon sends a number.
  schemas.WebPushSubscription.properties.id = { type: 'integer' };
  // This is the only status id that Mastodon sends as a number. Starling sends a string, which loses no digits.
  schemas.ScheduledStatus.properties.params.properties.in_reply_to_id = { type: ['string', 'null'] };
  return api;
}
