import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { Ajv2020 } from 'ajv/dist/2020.js';
import formats from 'ajv-formats';

// The OpenAPI description from abraham/mastodon-openapi. It is licensed under the GFDL, so it is part of the external test data, not the
// repository.

const folder = process.env['STARLING_TEST_DATA'] ?? fileURLToPath(new URL('../../../shared/data', import.meta.url));
const file = join(folder, 'mastodon-openapi.json.gz');

/** Without the schema, `schemaViolationsOf` checks only the shape of error responses. */
export const hasMastodonSchema = existsSync(file);

const api = hasMastodonSchema ? JSON.parse(gunzipSync(readFileSync(file)).toString()) : { paths: {} };
// The description declares a single filter, but Mastodon returns an array.
const filters = api.paths['/api/v1/filters']?.get.responses[200].content['application/json'];
if (filters) filters.schema = { type: 'array', items: filters.schema };
// Mastodon sends empty strings for the URLs that a card does not have.
if (hasMastodonSchema)
  for (const name of ['author_url', 'provider_url', 'embed_url']) delete api.components.schemas.PreviewCard.properties[name].format;
// It also gives a push subscription a string id, where Mastodon sends a number.
if (hasMastodonSchema) api.components.schemas.WebPushSubscription.properties.id = { type: 'integer' };
// This is the only status id that Mastodon sends as a number. Starling sends a string, which loses no digits.
if (hasMastodonSchema) api.components.schemas.ScheduledStatus.properties.params.properties.in_reply_to_id = { type: ['string', 'null'] };

const ajv = formats.default(new Ajv2020({ strict: false, validateSchema: false, logger: false, code: { optimize: false } }));
// Mastodon's own list also has three-letter codes and the regions of Chinese.
ajv.addFormat('iso-639-1', /^(?:[a-z]{2,3}|zh-[A-Z]+)$/);
// Apps are stricter than the description.
ajv.addFormat('date-time', /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/);
// A quote without a status matches both quote schemas, so `oneOf` cannot be intended.
ajv.addSchema(JSON.parse(JSON.stringify(api).replaceAll('"oneOf"', '"anyOf"')), 'api');

/** Returns the most specific path template (with `{id}` or `:id` parameters) that matches a path. */
export function templateOf(path: string, templates: readonly string[]): string | undefined {
  const parts = path.replace(/\/?(?:\?.*)?$/, '').split('/');
  const matches = (wanted: string[]) =>
    wanted.length === parts.length && wanted.every((part, at) => /^[{:]/.test(part) || part === parts[at]);
  return templates
    .filter((template) => matches(template.split('/')))
    .toSorted((a, b) => a.split(/[{:]/).length - b.split(/[{:]/).length)[0];
}

/** Validates a response. Returns no violations if the description has no schema for it. */
export function schemaViolationsOf(method: string, path: string, status: number, body: unknown): string[] {
  if (status >= 400) return typeof (body as { error?: unknown }).error === 'string' ? [] : [`${method} ${path}: "error" is not a string`];
  const template = templateOf(path, Object.keys(api.paths)) ?? '';
  const steps = ['paths', template, method.toLowerCase(), 'responses', String(status), 'content', 'application/json', 'schema'];
  if (steps.reduce((part, step) => part?.[step], api) === undefined) return [];
  const validate = ajv.getSchema(`api#/${steps.map((step) => encodeURIComponent(step.replaceAll('/', '~1'))).join('/')}`)!;
  return validate(body) ? [] : validate.errors!.map(({ instancePath, message }) => `${method} ${path}: ${instancePath} ${message}`);
}
