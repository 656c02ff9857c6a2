import type { Readable } from 'node:stream';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Context } from '../../network/model/context.ts';
import type { Params } from './transport/params.ts';

export type Scope = `${'read' | 'write'}:${string}` | 'push' | 'profile';

export interface Route {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly path: string;
  /** The required OAuth scope. If null, the token is ignored and there is no viewer. */
  readonly scope: Scope | null;
  readonly allowsAnonymous?: true;
  /** Exempts a streaming response from admission control. */
  readonly isLongLived?: true;
  /** The route reads an upload from the request itself, so `params` lacks the fields of the body. */
  readonly readsBody?: true;
  /** Consumes a file from a multipart body. The result becomes the value of that parameter. */
  readonly onFile?: (name: string, file: Readable, context: Context) => Promise<string>;
  /**
   * Returns the JSON response body, or `reply` if it has sent the response itself.
   * @throws {MastodonError} and the errors of use cases.
   */
  readonly run: (call: Call) => unknown;
}

export interface Call {
  readonly context: Context;
  /** The merged path, body and query parameters. */
  readonly params: Params;
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
}

/** Declares a route such as `GET timelines/home`. Paths without a leading slash are relative to `/api/v1/`. */
export function route(line: `${Route['method']} ${string}`, scope: Route['scope'], run: Route['run']): Route {
  const [method, path] = line.split(' ') as [Route['method'], string];
  return { method, path: path.startsWith('/') ? path : `/api/v1/${path}`, scope, run };
}

/** Declares a route that also accepts anonymous requests. */
export function publicRoute(...declared: Parameters<typeof route>): Route {
  return { ...route(...declared), allowsAnonymous: true };
}
