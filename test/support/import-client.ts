import { request } from 'node:http';
import { onTestFinished } from 'vitest';
import { eventually } from './wait-for.ts';

/** One user's requests to `/import`. */
export function importClient(url: string, token: string | undefined) {
  const headers: Record<string, string> = token === undefined ? {} : { authorization: `Bearer ${token}` };
  async function send(rest: string, init?: RequestInit) {
    const response = await fetch(`${url}/import${rest}`, { headers, ...init });
    return { status: response.status, ...JSON.parse(await response.text()) };
  }
  const upload = (file: Buffer | string, query = 'visibility=original') =>
    send(`?${query}`, { method: 'POST', body: new Uint8Array(Buffer.from(file)) });
  const latest = async () => (await send('')).import;
  const ended = () => eventually(() => latest().then((found) => found.state !== 'running' && found), 'the import ends', 60_000, 50);
  return {
    send,
    upload,
    latest,
    ended,
    cancel: () => send('', { method: 'DELETE' }),
    async run(file: Buffer | string, query?: string) {
      const { error } = await upload(file, query);
      if (error) throw new Error(error.message);
      return ended();
    },
    /** Sends the first 400 of 1,000 bytes, and keeps the connection open. */
    beginUpload() {
      const sending = request(`${url}/import?visibility=original`, { method: 'POST', headers: { ...headers, 'content-length': 1_000 } });
      sending.on('error', () => undefined).write(Buffer.alloc(400));
      onTestFinished(() => void sending.destroy());
      return sending;
    },
  };
}
