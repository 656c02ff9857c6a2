import { Ajv2020, type ValidateFunction } from 'ajv/dist/2020.js';
import formats from 'ajv-formats';
import { shared } from './mastodon-schema/entities.ts';
import { toJsonSchema } from './mastodon-schema/notation.ts';
import { readOpenApi } from './mastodon-schema/openapi.ts';
import { responses } from './mastodon-schema/responses.ts';

const ajv = formats.default(new Ajv2020({ strict: false, validateSchema: false, logger: false, code: { optimize: false } }));
// Mastodon's own list also has three-letter codes and the regions of Chinese.
ajv.addFormat('iso-639-1', /^(?:[a-z]{2,3}|zh-[A-Z]+)$/);
// Apps accept only this form of a time.
ajv.addFormat('date-time', /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/);
for (const [name, type] of Object.entries(shared)) ajv.addSchema(toJsonSchema(type), name);

const api = readOpenApi();
if (api) ajv.addSchema(api, 'api');

const lines = [...responses.keys()];
const schemas = new Map([...responses.values()].map((type) => [type, toJsonSchema(type)]));

/** Validates a response against our own schema, and also against Mastodon's OpenAPI description if STARLING_TEST_DATA has it. */
export function schemaViolationsOf(method: string, path: string, status: number, body: unknown): string[] {
  if (status >= 400) return typeof (body as { error?: unknown }).error === 'string' ? [] : [`${method} ${path}: "error" is not a string`];
  return [ownValidator(method, path), api && openApiValidator(method, path, status)].flatMap((validate: ValidateFunction | undefined) =>
    !validate || validate(body) ? [] : validate.errors!.map(({ instancePath, message }) => `${method} ${path}: ${instancePath} ${message}`),
  );
}

export const hasSchema = (method: string, path: string): boolean => templateOf(`${method} ${path}`, lines) !== undefined;

function ownValidator(method: string, path: string): ValidateFunction | undefined {
  const line = templateOf(`${method} ${path}`, lines);
  // Ajv compiles each schema object only once.
  return line === undefined ? undefined : ajv.compile(schemas.get(responses.get(line)!)!);
}

function openApiValidator(method: string, path: string, status: number): ValidateFunction | undefined {
  const template = templateOf(path, Object.keys(api.paths)) ?? '';
  const steps = ['paths', template, method.toLowerCase(), 'responses', String(status), 'content', 'application/json', 'schema'];
  if (steps.reduce((part, step) => part?.[step], api) === undefined) return undefined;
  return ajv.getSchema(`api#/${steps.map((step) => encodeURIComponent(step.replaceAll('/', '~1'))).join('/')}`);
}

/** Returns the most specific path template (with `{id}` or `:id` parameters) that matches a path. */
export function templateOf(path: string, templates: readonly string[]): string | undefined {
  const parts = path.replace(/\/?(?:\?.*)?$/, '').split('/');
  const matches = (wanted: string[]) =>
    wanted.length === parts.length && wanted.every((part, at) => /^[{:]/.test(part) || part === parts[at]);
  return templates
    .filter((template) => matches(template.split('/')))
    .toSorted((a, b) => a.split(/[{:]/).length - b.split(/[{:]/).length)[0];
}
