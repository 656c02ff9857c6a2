import { expect } from 'vitest';
import { schemaViolationsOf } from './mastodon-schema.ts';

/** Every request so far, such as `GET /api/v1/bookmarks`, with its response status. */
export const requestLog: { readonly line: string; readonly status: number }[] = [];

export type App = ReturnType<typeof appAt>;

/**
 * A client that validates every response against the Mastodon schema. Relative paths are resolved against `/api/v1/`, and plain objects are
 * sent as JSON.
 */
export function appAt(url: string, token?: string) {
  async function send(method: string, path: string, payload?: object | string, extraHeaders: Record<string, string> = {}) {
    const address = new URL(path, `${url}/api/v1/`);
    const isJson = payload?.constructor === Object;
    const response = await fetch(address, {
      method,
      headers: {
        ...(token && { authorization: `Bearer ${token}` }),
        ...(isJson && { 'content-type': 'application/json' }),
        ...extraHeaders,
      },
      ...(payload !== undefined && { body: isJson ? JSON.stringify(payload) : (payload as string) }),
    });
    const { status, headers } = response;
    const body = JSON.parse(await response.text());
    requestLog.push({ line: `${method} ${address.pathname}`, status });
    expect(schemaViolationsOf(method, address.pathname, status, body)).toEqual([]);
    expect([headers.get('content-type'), headers.get('access-control-allow-origin')]).toEqual(['application/json; charset=utf-8', '*']);
    const linkTo = (relation: string) => new RegExp(`<([^>]+)>; rel="${relation}"`).exec(headers.get('link') ?? '')?.[1];
    return { status, headers, body, next: linkTo('next'), prev: linkTo('prev') };
  }

  const succeeding = (method: string) => async (path: string, payload?: object | string, extraHeaders?: Record<string, string>) => {
    const { status, body } = await send(method, path, payload, extraHeaders);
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

    /** Returns the status code and the error message. */
    async refusal(...request: Parameters<typeof send>): Promise<string> {
      const { status, body } = await send(...request);
      return `${status} ${body.error}`;
    },

    /** Follows the pagination links and returns all items, newest first. */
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
