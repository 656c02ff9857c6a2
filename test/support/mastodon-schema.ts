import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { Ajv2020 } from 'ajv/dist/2020.js';
import formats from 'ajv-formats';

// The OpenAPI description of abraham/mastodon-openapi. It is under the GFDL, so it stands with the test data and not in the project.

const folder = process.env['STARLING_TEST_DATA'] ?? fileURLToPath(new URL('../../../shared/data', import.meta.url));
const file = join(folder, 'mastodon-openapi.json.gz');

/** Without it, `faultsOf` knows only the form of errors. */
export const hasMastodonSchema = existsSync(file);

const api = hasMastodonSchema ? JSON.parse(gunzipSync(readFileSync(file)).toString()) : { paths: {} };
// The description has one filter where Mastodon answers with all.
const filters = api.paths['/api/v1/filters']?.get.responses[200].content['application/json'];
if (filters) filters.schema = { type: 'array', items: filters.schema };
// It also gives a push subscription a string id, where Mastodon sends a number.
if (hasMastodonSchema) api.components.schemas.WebPushSubscription.properties.id = { type: 'integer' };

const ajv = formats.default(new Ajv2020({ strict: false, validateSchema: false, logger: false, code: { optimize: false } }));
// Mastodon's own list also has three-letter codes and the regions of Chinese.
ajv.addFormat('iso-639-1', /^(?:[a-z]{2,3}|zh-[A-Z]+)$/);
// Apps are stricter than the description.
ajv.addFormat('date-time', /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/);
// A quote without a status fits both kinds of quotes, so "exactly one" cannot be meant.
ajv.addSchema(JSON.parse(JSON.stringify(api).replaceAll('"oneOf"', '"anyOf"')), 'api');

/** Of paths with `{id}` or `:id` in them, the one that fits best. */
export function templateOf(path: string, templates: readonly string[]): string | undefined {
  const parts = path.replace(/\/?(?:\?.*)?$/, '').split('/');
  const fits = (wanted: string[]) => wanted.length === parts.length && wanted.every((part, at) => /^[{:]/.test(part) || part === parts[at]);
  return templates.filter((template) => fits(template.split('/'))).toSorted((a, b) => a.split(/[{:]/).length - b.split(/[{:]/).length)[0];
}

/** What is wrong with an answer; nothing where the description has no schema for it. */
export function faultsOf(method: string, path: string, status: number, body: unknown): string[] {
  if (status >= 400) return typeof (body as { error?: unknown }).error === 'string' ? [] : [`${method} ${path}: "error" is no text`];
  const template = templateOf(path, Object.keys(api.paths)) ?? '';
  const steps = ['paths', template, method.toLowerCase(), 'responses', String(status), 'content', 'application/json', 'schema'];
  if (steps.reduce((part, step) => part?.[step], api) === undefined) return [];
  const validate = ajv.getSchema(`api#/${steps.map((step) => encodeURIComponent(step.replaceAll('/', '~1'))).join('/')}`)!;
  return validate(body) ? [] : validate.errors!.map(({ instancePath, message }) => `${method} ${path}: ${instancePath} ${message}`);
}
