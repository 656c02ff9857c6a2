import {
  defaultTypeResolver,
  getArgumentValues,
  getVariableValues,
  locatedError,
  responsePathAsArray,
  visit,
  type GraphQLError,
  type GraphQLResolveInfo,
  type GraphQLSchema,
  type OperationDefinitionNode,
  type ResponsePath,
} from 'graphql';
import { LRUCache } from 'lru-cache';
import { cachedDocumentsMax, prepareDocument } from './documents.ts';
import type { GraphqlRequest } from './request.ts';
import { planOperation, type Field, type Plan, type Selection, type Shape } from './plan.ts';
import { scaledToMemory } from '../../platform/machine-memory.ts';

// Frequent operations are compiled to a plan that serializes the response directly to JSON. Fields that are the same for every viewer, such
// as a post's text, are serialized once and cached. `test/simulation/graphql` compares the results with those of graphql-js.

/** The number of executions before an operation is compiled. */
export const compiledAfter = 2;

/** Larger documents are not compiled, because plans stay in memory. A fragment's fields count once per spread. */
export const compiledFieldsMax = 600;

/** The same limit on variable errors per request as in graphql-js. */
const variableErrorsMax = 50;

/** The size of the field cache, which all operations share. */
const fieldCacheBytesMax = 32 * 1024 ** 2;

/** UTF-8 encoded JSON in a binary string (one character per byte), which can be concatenated and sent without re-encoding. */
export type Json = string;

/** `json` is the serialized `data`. It is absent if execution did not start. */
export interface SerializedResult {
  readonly json?: Json | undefined;
  readonly errors?: readonly GraphQLError[] | undefined;
}

/** A gateway's plan cache, keyed by the operation's AST node. */
export class CompiledOperations {
  readonly #schema: GraphQLSchema;
  readonly #fieldCache: FieldCache;
  readonly #entries = new LRUCache<OperationDefinitionNode, { requests: number; plan?: Plan | undefined }>({ max: cachedDocumentsMax });

  constructor(schema: GraphQLSchema, bytesMax = scaledToMemory(fieldCacheBytesMax)) {
    this.#schema = schema;
    this.#fieldCache = new FieldCache(bytesMax);
  }

  /** Returns undefined if the operation is not compiled. The caller then falls back to graphql-js. */
  execute(definition: OperationDefinitionNode, request: GraphqlRequest, context: unknown): MaybePromise<SerializedResult> | undefined {
    let entry = this.#entries.get(definition);
    if (entry === undefined) this.#entries.set(definition, (entry = { requests: 0 }));
    if (entry.requests++ === compiledAfter) entry.plan = this.#compile(definition, request.query);
    if (entry.plan === undefined) return undefined;
    const declared = definition.variableDefinitions ?? [];
    const { coerced, errors } = getVariableValues(this.#schema, declared, request.variables ?? {}, { maxErrors: variableErrorsMax });
    return errors ? { errors } : new Execution(entry.plan, this.#fieldCache, coerced, context).run();
  }

  #compile(definition: OperationDefinitionNode, query: string): Plan | undefined {
    const prepared = prepareDocument(this.#schema, query);
    if ('errors' in prepared || prepared.analysis.fields > compiledFieldsMax) return undefined;
    // With `@skip` and `@include` the fields differ from request to request.
    let hasDirective = false;
    visit(prepared.document, { Directive: () => void (hasDirective = true) });
    return hasDirective ? undefined : planOperation(this.#schema, prepared.document, definition);
  }
}

type MaybePromise<Value> = Value | Promise<Value>;
type Row = Readonly<Record<string, unknown>>;
type Path = ResponsePath | undefined;

const rootValue: Row = Object.freeze({});
const noArguments = Object.freeze({});

/** Executes one request according to section 6 of the GraphQL specification. It stays synchronous wherever the resolvers are. */
class Execution {
  readonly #plan: Plan;
  readonly #fieldCache: FieldCache;
  readonly #variables: Row;
  readonly #context: unknown;
  #errors: GraphQLError[] | undefined;

  constructor(plan: Plan, fieldCache: FieldCache, variables: Row, context: unknown) {
    this.#plan = plan;
    this.#fieldCache = fieldCache;
    this.#variables = variables;
    this.#context = context;
  }

  async run(): Promise<SerializedResult> {
    const { operation, root } = this.#plan;
    try {
      if (operation.operation === 'query') return { json: await this.#object('', root, rootValue, undefined), errors: this.#errors };
      let json = '';
      for (const field of root.fields) json += await this.#field(field, rootValue, undefined, undefined);
      return { json: `${json}}`, errors: this.#errors };
    } catch (error) {
      return { json: 'null', errors: [...(this.#errors ?? []), error as GraphQLError] };
    }
  }

  // Each serialization method returns `start` followed by its own JSON.

  #object(start: Json, selection: Selection, row: Row, path: Path): MaybePromise<Json> {
    if (selection.fields.length === 0) return `${start}{}`;
    const cached = selection.cacheSlots > 0 ? this.#fieldCache.of(selection, row['id']) : undefined;
    let json = start;
    let pendingParts: MaybePromise<Json>[] | undefined;
    for (const field of selection.fields) {
      const part = this.#field(field, row, path, cached);
      if (typeof part === 'string') json += part;
      else {
        (pendingParts ??= []).push(json, part);
        json = '';
      }
    }
    return pendingParts ? joinAsync(pendingParts, `${json}}`) : `${json}}`;
  }

  #list(start: Json, field: Field, shape: Shape, values: Iterable<unknown>, path: Path): MaybePromise<Json> {
    let json = `${start}[`;
    let pendingParts: MaybePromise<Json>[] | undefined;
    let index = 0;
    for (const value of values) {
      const part = this.#value(index > 0 ? ',' : '', field, shape, value, path, index++);
      if (typeof part === 'string') json += part;
      else {
        (pendingParts ??= []).push(json, part);
        json = '';
      }
    }
    return pendingParts ? joinAsync(pendingParts, `${json}]`) : `${json}]`;
  }

  /** Cached JSON is reused only if the resolved value is identical, so it cannot be stale or leak between viewers. */
  #field(field: Field, row: Row, path: Path, cached: CachedRow | undefined): MaybePromise<Json> {
    const { cacheSlot, start } = field;
    const value = this.#resolve(field, row, path);
    // Fast path: most uncached fields are false or null.
    const constant = value === false ? field.ifFalse : value === null || value === undefined ? field.ifNull : undefined;
    if (constant !== undefined) return constant;
    const isCacheable = cached !== undefined && cacheSlot >= 0 && (typeof value === 'string' || typeof value === 'number');
    if (isCacheable && cached[2 * cacheSlot] === value) return cached[2 * cacheSlot + 1] as Json;
    const json = this.#value(start, field, field.shape, value, path, field.key);
    return isCacheable && typeof json === 'string' ? this.#fieldCache.store(cached, cacheSlot, value, json) : json;
  }

  #resolve(field: Field, row: Row, path: Path): unknown {
    const { definition, resolve } = field;
    try {
      const args = definition.args.length === 0 ? noArguments : getArgumentValues(definition, field.nodes[0]!, this.#variables);
      if (resolve !== undefined) return resolve(row, args, this.#context, field.wantsInfo ? this.#info(field, path) : (undefined as never));
      const property = row[definition.name];
      return typeof property === 'function' ? property.call(row, args, this.#context, this.#info(field, path)) : property;
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /**
   * Serializes the value at `key` under the path `prev`. Errors always produce a promise, so they are never cached and sibling fields in
   * flight are still awaited.
   */
  #value(start: Json, field: Field, shape: Shape, value: unknown, prev: Path, key: string | number): MaybePromise<Json> {
    if (value instanceof Promise) return this.#asyncValue(start, field, shape, value, prev, key);
    try {
      const json = this.#complete(start, field, shape, value, prev, key);
      return typeof json === 'string' || !shape.isNullable ? json : json.catch(this.#onError(start, field, shape, prev, key));
    } catch (error) {
      return this.#asyncValue(start, field, shape, Promise.reject(error), prev, key);
    }
  }

  #asyncValue(start: Json, field: Field, shape: Shape, value: Promise<unknown>, prev: Path, key: string | number): Promise<Json> {
    return value.then((resolved) => this.#value(start, field, shape, resolved, prev, key), this.#onError(start, field, shape, prev, key));
  }

  /** An error propagates to the nearest nullable position. */
  #onError(start: Json, { nodes }: Field, { isNullable }: Shape, prev: Path, key: string | number) {
    return (cause: unknown): Json => {
      const error = locatedError(cause, nodes, responsePathAsArray(extendPath(prev, key)));
      if (!isNullable) throw error;
      (this.#errors ??= []).push(error);
      return `${start}null`;
    };
  }

  #complete(start: Json, field: Field, shape: Shape, value: unknown, prev: Path, key: string | number): MaybePromise<Json> {
    if (value === null || value === undefined) {
      if (shape.isNullable) return `${start}null`;
      throw new Error(`Cannot return null for non-nullable field ${field.parentType.name}.${field.definition.name}.`);
    }
    if (value instanceof Error) throw value;
    switch (shape.kind) {
      case 'leaf':
        return start + toJson(shape.of.serialize(value));
      case 'list':
        return this.#list(start, field, shape.of, value as Iterable<unknown>, extendPath(prev, key));
      case 'object':
        return this.#object(start, shape.of, value as Row, extendPath(prev, key));
      case 'abstract': {
        const typeName = (shape.of.resolveType ?? defaultTypeResolver)(value, this.#context, this.#info(field, prev), shape.of);
        return this.#object(start, shape.selectionOf(typeName), value as Row, extendPath(prev, key));
      }
    }
  }

  #info({ definition, nodes: fieldNodes, parentType, key }: Field, prev: Path): GraphQLResolveInfo {
    const { schema, fragments, operation } = this.#plan;
    const { name: fieldName, type: returnType } = definition;
    const [path, variableValues] = [extendPath(prev, key), this.#variables];
    return { fieldName, fieldNodes, returnType, parentType, path, schema, fragments, rootValue, operation, variableValues };
  }
}

function extendPath(prev: Path, key: string | number): ResponsePath {
  return { prev, key, typename: undefined };
}

/** Avoids `Promise.all`, which would also wrap every string in a promise. */
function joinAsync(parts: MaybePromise<Json>[], end: Json): Promise<Json> {
  return new Promise((resolve, reject) => {
    let pending = 0;
    parts.forEach((part, index) => {
      if (typeof part === 'string') return;
      pending += 1;
      part.then((json) => {
        parts[index] = json;
        if (--pending === 0) resolve((parts as Json[]).reduce((all, each) => all + each) + end);
      }, reject);
    });
  });
}

/** One row's cached fields, as flat pairs of a value and its JSON (including the key). */
type CachedRow = (string | number | undefined)[];

/** Upper estimates of the memory overhead, excluding strings. */
const bytesPerRow = 160;
const bytesPerField = 64;

/** Caches serialized fields. It is cleared completely when full, because hot entries are quickly rebuilt. */
class FieldCache {
  readonly #bytesMax: number;
  #rows = new WeakMap<Selection, Map<unknown, CachedRow>>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  of(selection: Selection, id: unknown): CachedRow {
    if (this.#bytes > this.#bytesMax) [this.#rows, this.#bytes] = [new WeakMap(), 0];
    let rows = this.#rows.get(selection);
    if (rows === undefined) this.#rows.set(selection, (rows = new Map()));
    let cached = rows.get(id);
    if (cached === undefined) {
      rows.set(id, (cached = Array<undefined>(2 * selection.cacheSlots)));
      this.#bytes += bytesPerRow + bytesPerField * selection.cacheSlots;
    }
    return cached;
  }

  store(cached: CachedRow, cacheSlot: number, value: string | number, json: Json): Json {
    this.#bytes += json.length + (typeof value === 'string' ? 2 * value.length : 0);
    cached[2 * cacheSlot] = value;
    // Flattens the string, so that V8 does not retain the parts it was concatenated from.
    return (cached[2 * cacheSlot + 1] = [json[0], json.slice(1)].join(''));
  }
}

const needsNoEscape = /^[ !#-[\]-~]*$/;

export function toJson(value: unknown): Json {
  if (typeof value === 'boolean') return value ? 'true' : 'false';
  if (Number.isFinite(value)) return String(value);
  if (typeof value === 'string' && needsNoEscape.test(value)) return `"${value}"`;
  return Buffer.from(JSON.stringify(value)).toString('latin1');
}

export function toBuffer(json: Json): Buffer {
  return Buffer.from(json, 'latin1');
}
