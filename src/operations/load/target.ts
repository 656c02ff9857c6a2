import { ConnectionFailed, createHttpClient } from './http-client.ts';

const timeoutMs = 15_000;

/** @throws if no Starling gateway responds at the URL. */
export async function checkReachable(url: string): Promise<void> {
  const http = createHttpClient(url);
  try {
    const { data } = await http.request('{ __typename }', {}, undefined, timeoutMs);
    if (data?.['__typename'] !== 'Query') throw new ConnectionFailed('another program');
  } catch (error) {
    const reason = error instanceof ConnectionFailed ? error.code : String(error);
    throw new Error(`no Starling gateway responds at ${url} (${reason}): start one with "npm start", or set its URL with --url`, {
      cause: error,
    });
  } finally {
    http.close();
  }
}
