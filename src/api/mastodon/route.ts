import type { Readable } from 'node:stream';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Context } from '../../network/model/context.ts';
import type { Params } from './transport/params.ts';

export type Scope = `${'read' | 'write'}:${string}` | 'push' | 'profile';

export interface Route {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly path: string;
  /** What the token must allow. Null: no token is looked at, and there is no viewer. */
  readonly scope: Scope | null;
  /** Answers also without a token. */
  readonly open?: true;
  /** Stays open for long, so it takes no place among the requests that run. */
  readonly lasting?: true;
  /** Takes a file of a multipart body. What it gives is the value of that parameter. */
  readonly takeFile?: (name: string, file: Readable, context: Context) => Promise<string>;
  /** Gives the answer, which is sent as JSON, or `reply` once it has answered by itself. @throws {Refusal} and what resolvers throw. */
  readonly run: (call: Call) => unknown;
}

export interface Call {
  readonly context: Context;
  /** Of path, body and query alike. */
  readonly params: Params;
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
}

/** `line`: such as `GET timelines/home`. A path stands below `/api/v1/` unless it begins with a slash. */
export function route(line: `${Route['method']} ${string}`, scope: Route['scope'], run: Route['run']): Route {
  const [method, path] = line.split(' ') as [Route['method'], string];
  return { method, path: path.startsWith('/') ? path : `/api/v1/${path}`, scope, run };
}

/** One that answers also without a token. */
export function openRoute(...declared: Parameters<typeof route>): Route {
  return { ...route(...declared), open: true };
}
