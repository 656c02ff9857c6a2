import { UsageError } from '../../cli/terminal/arguments.ts';
import { ConnectionFailed, createHttpClient } from './http-client.ts';
import { parseUrl } from '../../text/parse-url.ts';

/** A busy server may take its time. */
const answerMs = 15_000;

/** Without `/graphql`, and without a slash at the end. @throws {UsageError} */
export function readUrl(text: string): string {
  const address = text.includes('://') ? text : `http://${text}`;
  const url = parseUrl(address);
  if (url === undefined || !/^https?:$/.test(url.protocol))
    throw new UsageError(`--url: "${text}" is no address of a gateway, such as http://localhost:8080`);
  return `${url.origin}${url.pathname}`.replace(/\/+(?:graphql\/?)?$/, '');
}

/** @throws when nothing answers there, before anything begins. */
export async function checkReachable(url: string): Promise<void> {
  const http = createHttpClient(url);
  try {
    const { data } = await http.ask('{ __typename }', {}, undefined, answerMs);
    if (data?.['__typename'] !== 'Query') throw new ConnectionFailed('another program');
  } catch (error) {
    const why = error instanceof ConnectionFailed ? error.code : String(error);
    throw new Error(`no gateway of Starling answers at ${url} (${why}): start one with "npm start", or name it with --url`, {
      cause: error,
    });
  } finally {
    http.close();
  }
}
