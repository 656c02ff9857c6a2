import { ConnectionFailed, createHttpClient } from './http-client.ts';

/** A busy server may take its time. */
const answerMs = 15_000;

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
