import { limits } from '../../../config/limits.ts';
import { badUserInput, apiError } from '../../../gateway/errors.ts';
import { isRecord, isPlainObject } from '../../../platform/json.ts';
import type { Data, DataJson } from './data.ts';
import { checkStorable } from './storable.ts';
import type { Credentials } from '../../../gateway/sessions/credentials.ts';

/**
 * Validates data and returns its canonical form. It stops as soon as it reaches a limit, so a huge or circular value is never traversed.
 * The result is part of stored fingerprints, so it must never change for a given input.
 * @throws BAD_USER_INPUT
 */
export function encodeData(input: unknown, bytesMax: number = limits.dataBytesMax): DataJson {
  if (!isPlainObject(input)) throw badUserInput('"data" must be a JSON object, such as {"meters": 5000}. Do not encode it as a string.');
  const writer = new CanonicalWriter(bytesMax);
  writer.value(input, 'data', 1);
  return writer.parts.join('');
}

/**
 * For the data of a post or a user. Only the product's server may write it, so that readers can trust it. Passes null and undefined through.
 * @throws FORBIDDEN, BAD_USER_INPUT
 */
export function parseServerData({ hasServerKey }: Credentials, input: unknown, bytesMax?: number): DataJson | null | undefined {
  if (input === undefined) return undefined;
  if (!hasServerKey)
    throw apiError('FORBIDDEN', 'Writing "data" requires a server key. Send this request from your server, or omit "data".');
  return input === null ? null : encodeData(input, bytesMax);
}

class CanonicalWriter {
  readonly parts: string[] = [];
  readonly #bytesMax: number;
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  value(value: unknown, path: string, depth: number): void {
    if (value === null || typeof value === 'boolean') return this.#write(String(value));
    if (typeof value === 'string') return this.#string(value, path);
    if (typeof value === 'number') return this.#number(value, path);
    if (!Array.isArray(value) && !isPlainObject(value))
      throw badUserInput(`"${path}" is not a JSON value. Use a string, number, boolean, null, array or plain object.`);
    if (depth > limits.dataDepthMax) throw badUserInput(`"data" can be nested at most ${limits.dataDepthMax} levels deep.`);
    return Array.isArray(value) ? this.#array(value, path, depth) : this.#object(value, path, depth);
  }

  #string(text: string, path: string): void {
    this.#write(JSON.stringify(text));
    checkStorable(text, path);
  }

  /** A larger number, such as a 64-bit id, may already have been rounded when the request was parsed. */
  #number(number: number, path: string): void {
    if (Math.abs(number) <= Number.MAX_SAFE_INTEGER) return this.#write(String(number));
    throw badUserInput(`"${path}" must be a number between -(2^53 - 1) and 2^53 - 1. Send other numbers as strings.`);
  }

  #array(items: readonly unknown[], path: string, depth: number): void {
    this.#write('[');
    for (const [index, item] of items.entries()) {
      if (index > 0) this.#write(',');
      this.value(item, `${path}[${index}]`, depth + 1);
    }
    this.#write(']');
  }

  #object(object: Data, path: string, depth: number): void {
    const keys = Object.keys(object).filter((key) => object[key] !== undefined);
    this.#write('{');
    for (const [index, key] of keys.toSorted().entries()) {
      checkKey(key, object[key], path);
      if (index > 0) this.#write(',');
      this.#string(key, path);
      this.#write(':');
      this.value(object[key], `${path}.${key}`, depth + 1);
    }
    this.#write('}');
  }

  #write(text: string): void {
    this.#bytes += Buffer.byteLength(text);
    if (this.#bytes > this.#bytesMax)
      throw badUserInput(`"data" can have at most ${this.#bytesMax} bytes as JSON. Store larger content elsewhere, and refer to it by id.`);
    this.parts.push(text);
  }
}

/** Frameworks such as Fastify reject a body that has these keys, so one such event would block a webhook receiver permanently. */
function checkKey(key: string, value: unknown, path: string): void {
  if (key === '__proto__' || (key === 'constructor' && isRecord(value) && Object.hasOwn(value, 'prototype')))
    throw badUserInput(`"${path}.${key}" could cause prototype pollution in the programs that read it. Use another key.`);
}
