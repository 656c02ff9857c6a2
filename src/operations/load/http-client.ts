import { Agent as HttpAgent, request as httpRequest, type IncomingMessage } from 'node:http';
import { Agent as HttpsAgent, request as httpsRequest } from 'node:https';
import { isRecord } from '../../platform/json.ts';

/** How many connections a browser opens to one server. */
const connectionsMax = 6;

/** Without an idle timeout, Node ignores the server's keep-alive hint and occasionally reuses a connection just as it closes. */
const idleMs = 60_000;

export interface GraphqlResponse {
  readonly data?: Record<string, unknown> | null;
  readonly errors?: readonly { readonly message: string; readonly extensions?: { readonly code?: string } }[];
}

/** The connections of one user. */
export interface HttpClient {
  /** @throws {ConnectionFailed} if there is no GraphQL response. */
  request(query: string, variables: object, token: string | undefined, timeoutMs: number): Promise<GraphqlResponse>;
  close(): void;
}

/** `code` is a system error code such as ECONNREFUSED, or SILENT for a timeout. */
export class ConnectionFailed extends Error {
  override readonly name = 'ConnectionFailed';
  readonly code: string;

  constructor(code: string, cause?: unknown) {
    super(`no response: ${code}`, { cause });
    this.code = code;
  }
}

export function createHttpClient(url: string): HttpClient {
  const isSecure = url.startsWith('https:');
  const agent = new (isSecure ? HttpsAgent : HttpAgent)({ keepAlive: true, maxSockets: connectionsMax, timeout: idleMs });
  const send = isSecure ? httpsRequest : httpRequest;
  return {
    request: (query, variables, token, timeoutMs) =>
      new Promise((resolve, reject) => {
        const body = Buffer.from(JSON.stringify({ query, variables }));
        const headers = {
          'content-type': 'application/json',
          'content-length': body.length,
          ...(token !== undefined && { authorization: `Bearer ${token}` }),
        };
        const failed = (cause: Error & { code?: string }) => reject(new ConnectionFailed(cause.code ?? cause.message, cause));
        const sent = send(`${url}/graphql`, { method: 'POST', agent, headers, timeout: timeoutMs }, (response) => {
          readResponse(response).then(resolve, failed);
        });
        sent.once('timeout', () => sent.destroy(Object.assign(new Error('silent'), { code: 'SILENT' })));
        sent.once('error', failed);
        sent.end(body);
      }),
    close: () => agent.destroy(),
  };
}

async function readResponse(response: IncomingMessage): Promise<GraphqlResponse> {
  const chunks: Buffer[] = [];
  for await (const chunk of response) chunks.push(chunk as Buffer);
  try {
    const parsed: unknown = JSON.parse(Buffer.concat(chunks).toString());
    if (isRecord(parsed) && ('data' in parsed || 'errors' in parsed)) return parsed;
  } catch {
    // The body is not JSON, as with a proxy's error page.
  }
  throw Object.assign(new Error('not GraphQL'), { code: `HTTP ${response.statusCode}` });
}
