import { Agent as HttpAgent, request as httpRequest } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { Agent as HttpsAgent, request as httpsRequest } from 'node:https';
import { isRecord } from '../../platform/json.ts';

/** How many connections a browser opens to one server. */
const connectionsMax = 6;

/** Without one, Node ignores when the server says it will close a connection, and now and then asks in that very moment. */
const idleMs = 60_000;

export interface GraphqlAnswer {
  readonly data?: Record<string, unknown> | null;
  readonly errors?: readonly { readonly message: string; readonly extensions?: { readonly code?: string } }[];
}

/** The connections of one user. */
export interface HttpClient {
  /** @throws {ConnectionFailed} when no answer came. */
  ask(query: string, variables: object, token: string | undefined, timeoutMs: number): Promise<GraphqlAnswer>;
  close(): void;
}

/** No answer came: `code` is that of the system, such as ECONNREFUSED, or SILENT after the time-out. */
export class ConnectionFailed extends Error {
  override readonly name = 'ConnectionFailed';
  readonly code: string;

  constructor(code: string, cause?: unknown) {
    super(`no answer: ${code}`, { cause });
    this.code = code;
  }
}

export function createHttpClient(url: string): HttpClient {
  const isSecure = url.startsWith('https:');
  const agent = new (isSecure ? HttpsAgent : HttpAgent)({ keepAlive: true, maxSockets: connectionsMax, timeout: idleMs });
  const send = isSecure ? httpsRequest : httpRequest;
  return {
    ask: (query, variables, token, timeoutMs) =>
      new Promise((resolve, reject) => {
        const body = Buffer.from(JSON.stringify({ query, variables }));
        const headers = {
          'content-type': 'application/json',
          'content-length': body.length,
          ...(token !== undefined && { authorization: `Bearer ${token}` }),
        };
        const failed = (cause: Error & { code?: string }) => reject(new ConnectionFailed(cause.code ?? cause.message, cause));
        const sent = send(`${url}/graphql`, { method: 'POST', agent, headers, timeout: timeoutMs }, (response) => {
          readAnswer(response).then(resolve, failed);
        });
        sent.once('timeout', () => sent.destroy(Object.assign(new Error('silent'), { code: 'SILENT' })));
        sent.once('error', failed);
        sent.end(body);
      }),
    close: () => agent.destroy(),
  };
}

async function readAnswer(response: IncomingMessage): Promise<GraphqlAnswer> {
  const chunks: Buffer[] = [];
  for await (const chunk of response) chunks.push(chunk as Buffer);
  try {
    const answer: unknown = JSON.parse(Buffer.concat(chunks).toString());
    if (isRecord(answer)) return answer;
  } catch {
    // A proxy on the way answered with a page.
  }
  throw Object.assign(new Error('not GraphQL'), { code: `HTTP ${response.statusCode}` });
}
