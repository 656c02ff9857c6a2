import { isUtf8 } from 'node:buffer';
import type { IncomingMessage } from 'node:http';
import { errorCodes } from 'fastify';
import type { FastifyInstance } from 'fastify';
import { limits } from '../../limits.ts';
import { badUserInput } from '../errors.ts';
import { CompressedBody } from './faults.ts';

/** Other media types are refused with 415. */
export function acceptOnlyJson(app: FastifyInstance): void {
  const parseJson = app.getDefaultJsonParser('error', 'error');
  app.removeAllContentTypeParsers();
  app.addContentTypeParser('application/json', async (request: Parameters<typeof parseJson>[0], payload: IncomingMessage) => {
    const text = await readText(payload);
    return new Promise((resolve, reject) => {
      void parseJson(request, text, (error, value) => (error ? reject(error) : resolve(value)));
    });
  });
}

/** @throws BAD_USER_INPUT and errors about bodies that `describeFault` knows. */
export async function readText(payload: IncomingMessage): Promise<string> {
  if ((payload.headers['content-encoding'] ?? 'identity') !== 'identity') throw new CompressedBody();
  const body = await readBody(payload);
  // Other bytes would become question marks without a word.
  if (!isUtf8(body)) throw badUserInput('The body is not UTF-8.');
  return body.toString();
}

/**
 * Reads a body into one buffer. Fastify keeps each chunk until the last has come. A client may send single bytes, and each chunk takes hundreds of bytes of
 * memory. @throws when there are more than `limits.bodyBytesMax`, or the client goes away.
 */
function readBody(payload: IncomingMessage): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    let room = Buffer.alloc(0);
    let length = 0;
    if (Number(payload.headers['content-length']) > limits.bodyBytesMax) return reject(new errorCodes.FST_ERR_CTP_BODY_TOO_LARGE());
    payload.on('data', take);
    payload.once('end', () => resolve(room.subarray(0, length)));
    payload.once('error', () => reject(badUserInput('The body broke off.')));

    function take(chunk: Buffer): void {
      const longer = length + chunk.length;
      if (longer > limits.bodyBytesMax) {
        payload.off('data', take);
        return reject(new errorCodes.FST_ERR_CTP_BODY_TOO_LARGE());
      }
      if (longer > room.length) {
        const grown = Buffer.allocUnsafe(Math.max(longer, 2 * room.length));
        room.copy(grown, 0, 0, length);
        room = grown;
      }
      chunk.copy(room, length);
      length = longer;
    }
  });
}

// How an answer is labelled, by GraphQL over HTTP (September 2026, section 5). Its own media type tells clients that also an error comes from GraphQL
// and not from a proxy on the way.

const graphqlResponse = 'application/graphql-response+json';
const json = 'application/json';

interface MediaRange {
  readonly type: string;
  readonly quality: number;
}

/** The media type that the client prefers; undefined when it accepts neither. Without a preference it is plain JSON, which all clients read. */
export function acceptedType(accept: string | undefined): string | undefined {
  if (accept === undefined || accept.trim() === '') return json;
  const ranges = accept.split(',').map(parseRange);
  const [ofResponse, ofJson] = [qualityOf(graphqlResponse, ranges), qualityOf(json, ranges)];
  const isNamed = ranges.some(({ type }) => type === graphqlResponse);
  if (ofResponse > 0 && (ofResponse > ofJson || (isNamed && ofResponse === ofJson))) return graphqlResponse;
  return ofJson > 0 ? json : undefined;
}

/** Errors have the media type of GraphQL also for clients that did not ask for it. */
export function contentType(status: number, accept: string | undefined): string {
  return `${status >= 400 ? graphqlResponse : (acceptedType(accept) ?? json)}; charset=utf-8`;
}

function parseRange(text: string): MediaRange {
  const [type = '', ...parameters] = text.split(';').map((part) => part.trim().toLowerCase());
  const quality = parameters.find((parameter) => parameter.startsWith('q='));
  return { type, quality: quality === undefined ? 1 : Number(quality.slice(2)) || 0 };
}

/** By the range that names the type most exactly (RFC 9110, 12.5.1). */
function qualityOf(type: string, ranges: readonly MediaRange[]): number {
  for (const name of [type, 'application/*', '*/*']) {
    const range = ranges.find((each) => each.type === name);
    if (range !== undefined) return range.quality;
  }
  return 0;
}
