import type { IncomingMessage } from 'node:http';
import { errorCodes, type FastifyInstance, type FastifyReply, type FastifyRequest } from 'fastify';
import { isRecord } from '../../platform/json.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { badUserInput, httpStatusOf, hasCode } from '../../gateway/errors.ts';
import { parseCall, type RestRoute } from './call.ts';
import { createDocumentationPage } from './documentation-page.ts';
import { RestPage, type Endpoint } from './endpoint.ts';
import { RestError, fromThrown } from './errors.ts';
import { endpoints } from './endpoints/all.ts';
import { createOpenApiDocument } from './openapi.ts';
import { describeRequestError } from '../../gateway/http/request-errors.ts';
import { readText } from '../../gateway/http/bodies.ts';
import { publicUrlOf } from '../../gateway/http/client-info.ts';
import { parseForm, tooManyFields } from '../../gateway/http/forms.ts';
import type { Routes } from '../../gateway/http/server.ts';
import { createNetworkContext } from '../context.ts';
import { anonymous, findCredentials, type Credentials } from '../../gateway/sessions/credentials.ts';
import { requireScope } from '../../network/identity/external-users/scopes.ts';

/** The REST API, for scripts. It accepts JSON and forms, and responds with JSON. */
export async function addRestRoutes(
  app: FastifyInstance,
  services: NetworkServices,
  { admit, ready, clientInfoOf }: Parameters<Routes>[1],
): Promise<void> {
  async function run(endpoint: Endpoint, request: FastifyRequest<RestRoute>): Promise<object> {
    const call = parseCall(endpoint, request, services.random);
    try {
      const { session, hasServerKey } = await authenticate(services, endpoint, request);
      const context = createNetworkContext(services, session, clientInfoOf(request.raw), hasServerKey);
      if (endpoint.method !== 'GET' && endpoint.scope !== 'any') requireScope(context, ...(endpoint.scope ? [endpoint.scope] : []));
      return await endpoint.run(context, call);
    } catch (error) {
      throw fromThrown(error, services.maskError, call.commandId);
    }
  }

  await app.register(
    (rest, _, done) => {
      acceptJsonAndForms(rest);
      rest.setErrorHandler((error, _request, reply) => sendError(reply, toRestError(error, services)));
      rest.setNotFoundHandler((_request, reply) =>
        sendError(reply, new RestError(404, 'BAD_USER_INPUT', 'Endpoint not found. See /rest/docs for the available endpoints.')),
      );
      for (const endpoint of endpoints) {
        rest.route<RestRoute>({
          method: endpoint.method,
          url: endpoint.path,
          onRequest: admit,
          handler: async (request, reply) => sendResponse(reply, request, await run(endpoint, request)),
        });
      }
      rest.get('/status', async (_request, reply) => {
        const { ready: isReady, details } = await ready();
        return reply.code(isReady ? 200 : 503).send({ status: isReady ? 'ready' : 'not ready', ...details });
      });
      rest.get('/openapi.json', (request) => createOpenApiDocument(publicUrlOf(request.raw, services.publicUrl)));
      rest.get('/docs', (request, reply) => {
        const { html, policy } = createDocumentationPage(publicUrlOf(request.raw, services.publicUrl));
        return reply.header('content-security-policy', policy).type('text/html; charset=utf-8').send(html);
      });
      // Otherwise the site's catch-all route would respond.
      for (const path of ['/', '/*']) rest.get(path, (_request, reply) => reply.callNotFound());
      done();
    },
    { prefix: '/rest' },
  );
}

async function authenticate(services: NetworkServices, endpoint: Endpoint, { headers }: FastifyRequest): Promise<Credentials> {
  try {
    return await findCredentials(services, headers);
  } catch (error) {
    if (endpoint.createsSession && hasCode(error, 'UNAUTHENTICATED')) return anonymous;
    throw error;
  }
}

function acceptJsonAndForms(rest: FastifyInstance): void {
  rest.removeAllContentTypeParsers();
  rest.addContentTypeParser(
    ['application/json', 'application/x-www-form-urlencoded'],
    async (_: FastifyRequest, payload: IncomingMessage): Promise<unknown> => {
      const text = await readText(payload);
      // Detected from the content, because curl labels every body as a form.
      return text.trimStart().startsWith('{') ? parseJson(text) : readForm(text);
    },
  );
}

/** A repeated field becomes a list. */
function readForm(text: string): object {
  const fields = parseForm(text);
  if (fields === undefined) throw badUserInput(tooManyFields);
  const byName = new Map(fields.map(([name]): [string, string[]] => [name, []]));
  for (const [name, value] of fields) byName.get(name)!.push(value);
  return Object.fromEntries([...byName].map(([name, values]) => [name, values.length > 1 ? values : values[0]]));
}

function parseJson(text: string): object {
  try {
    const value: unknown = JSON.parse(text);
    if (isRecord(value)) return value;
  } catch {
    // Reported below.
  }
  throw badUserInput('The body is not a JSON object.');
}

function sendResponse(reply: FastifyReply, request: FastifyRequest, response: RestPage | object): FastifyReply {
  void reply.header('cache-control', 'no-store');
  if (!(response instanceof RestPage)) return reply.send(response);
  if (response.next !== undefined) {
    const parameters = new URLSearchParams({ ...(request.query as Record<string, string>), after: response.next });
    // Relative, so that it works behind any proxy.
    void reply.header('link', `<?${parameters.toString()}>; rel="next"`);
  }
  return reply.send(response.entries);
}

/** Covers errors that occur before an endpoint runs, such as an unreadable body. */
function toRestError(thrown: unknown, { maskError }: NetworkServices): RestError {
  if (thrown instanceof RestError) return thrown;
  if (thrown instanceof errorCodes.FST_ERR_CTP_INVALID_MEDIA_TYPE)
    return new RestError(415, 'BAD_USER_INPUT', 'The Content-Type must be application/json or application/x-www-form-urlencoded.');
  const { error, status } = describeRequestError(thrown);
  const { message, extensions: { code } = {} } = maskError(error);
  return new RestError(status ?? httpStatusOf(code), String(code), message);
}

function sendError(reply: FastifyReply, { status, code, message, details }: RestError): FastifyReply {
  const { retryAfterMs } = details;
  if (status === 401) void reply.header('www-authenticate', 'Bearer');
  if (typeof retryAfterMs === 'number') void reply.header('retry-after', Math.ceil(retryAfterMs / 1_000));
  return reply
    .code(status)
    .header('cache-control', 'no-store')
    .send({ status, code, message, ...details });
}
