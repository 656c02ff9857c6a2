import { expect } from 'vitest';
import { faultsOf } from './mastodon-schema.ts';

/** Every request so far, such as `GET /api/v1/bookmarks`, with the status of its answer. */
export const asked: { readonly line: string; readonly status: number }[] = [];

export type App = ReturnType<typeof appAt>;

/** A client that holds every answer against the schema. A path stands below `/api/v1/` unless it is absolute. A plain object goes as JSON. */
export function appAt(url: string, token?: string) {
  async function send(method: string, path: string, sent?: object | string, more: Record<string, string> = {}) {
    const address = new URL(path, `${url}/api/v1/`);
    const isJson = sent?.constructor === Object;
    const response = await fetch(address, {
      method,
      headers: { ...(token && { authorization: `Bearer ${token}` }), ...(isJson && { 'content-type': 'application/json' }), ...more },
      ...(sent !== undefined && { body: isJson ? JSON.stringify(sent) : (sent as string) }),
    });
    const { status, headers } = response;
    const body = JSON.parse(await response.text());
    asked.push({ line: `${method} ${address.pathname}`, status });
    expect(faultsOf(method, address.pathname, status, body)).toEqual([]);
    expect([headers.get('content-type'), headers.get('access-control-allow-origin')]).toEqual(['application/json; charset=utf-8', '*']);
    const linkTo = (relation: string) => new RegExp(`<([^>]+)>; rel="${relation}"`).exec(headers.get('link') ?? '')?.[1];
    return { status, headers, body, next: linkTo('next'), prev: linkTo('prev') };
  }

  const succeeding = (method: string) => async (path: string, sent?: object | string, more?: Record<string, string>) => {
    const { status, body } = await send(method, path, sent, more);
    expect(status, `${method} ${path}: ${body.error}`).toBe(200);
    return body;
  };

  return {
    token,
    send,
    get: succeeding('GET'),
    post: succeeding('POST'),
    put: succeeding('PUT'),
    patch: succeeding('PATCH'),
    delete: succeeding('DELETE'),

    /** Status and sentence. */
    async refusal(...request: Parameters<typeof send>): Promise<string> {
      const { status, body } = await send(...request);
      return `${status} ${body.error}`;
    },

    /** All pages by their links, newest first. */
    async all(path: string, relation: 'next' | 'prev' = 'next') {
      const pages = [];
      for (let link: string | undefined = path; link !== undefined;) {
        const page = await send('GET', link);
        expect(page.status, link).toBe(200);
        pages.push(page.body);
        link = page[relation];
      }
      return (relation === 'next' ? pages : pages.toReversed()).flat();
    },
  };
}
