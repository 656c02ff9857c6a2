import {
  defaultTypeResolver,
  getArgumentValues,
  locatedError,
  responsePathAsArray,
  type GraphQLError,
  type GraphQLResolveInfo,
  type ResponsePath,
  type VariableValues,
} from 'graphql';
import type { MaybePromise } from '../../platform/maybe-promise.ts';
import { toJson, type Json } from './json.ts';
import { emptyList, type Field, type Plan, type Selection, type Shape } from './plan.ts';
import type { Row, SiteTemplates, Template } from './templates.ts';

/** `json` is the serialized `data`. It is absent if execution did not start. */
export interface SerializedResult {
  readonly json?: Json | undefined;
  readonly errors?: readonly GraphQLError[] | undefined;
}

type Path = ResponsePath | undefined;

const rootValue: Row = Object.freeze({});

/** A compiled operation is never aborted, and nothing waits for its abandoned work. */
const asyncInfo: Pick<GraphQLResolveInfo, 'getAbortSignal' | 'getAsyncHelpers'> = {
  getAbortSignal: () => undefined,
  getAsyncHelpers: () => ({ promiseAll: (values) => Promise.all(values), track: (values) => void Promise.allSettled(values) }),
};

/** Executes one request according to section 6 of the GraphQL specification. It stays synchronous wherever the resolvers are. */
export class Execution {
  readonly #plan: Plan;
  readonly #templates: SiteTemplates;
  readonly #variables: VariableValues;
  readonly #context: unknown;
  #errors: GraphQLError[] | undefined;

  constructor(plan: Plan, templates: SiteTemplates, variables: VariableValues, context: unknown) {
    this.#plan = plan;
    this.#templates = templates;
    this.#variables = variables;
    this.#context = context;
  }

  async run(): Promise<SerializedResult> {
    const { operation, root } = this.#plan;
    try {
      if (operation.operation === 'query') return { json: await this.#object('', root, rootValue, undefined), errors: this.#errors };
      let json = '';
      for (const field of root.fields) json += await this.#field(field, this.#resolve(field, rootValue, undefined), undefined);
      return { json: `${json}}`, errors: this.#errors };
    } catch (error) {
      return { json: 'null', errors: [...(this.#errors ?? []), error as GraphQLError] };
    }
  }

  // Each serialization method returns `start` followed by its own JSON.

  #object(start: Json, selection: Selection, row: Row, path: Path): MaybePromise<Json> {
    const { fields } = selection;
    if (fields.length === 0) return `${start}{}`;
    const template = this.#templates.of(selection, row);
    if (template) return this.#fill(start, template, fields, row, path);
    let json = start;
    let pendingParts: MaybePromise<Json>[] | undefined;
    for (const field of fields) {
      const part = this.#field(field, this.#resolve(field, row, path), path);
      if (typeof part === 'string') json += part;
      else {
        (pendingParts ??= []).push(json, part);
        json = '';
      }
    }
    return pendingParts ? joinAsync(pendingParts, `${json}}`) : `${json}}`;
  }

  #fill(start: Json, { json: shared, gaps }: Template, fields: readonly Field[], row: Row, path: Path): MaybePromise<Json> {
    let json = start;
    let copiedUpTo = 0;
    let pendingParts: MaybePromise<Json>[] | undefined;
    for (let at = 0; at < gaps.length; at += 2) {
      const field = fields[gaps[at]!]!;
      const value = this.#resolve(field, row, path);
      if (isUsual(field, value)) continue;
      json += shared.slice(copiedUpTo, gaps[at + 1]);
      copiedUpTo = gaps[at + 1]! + field.usual.length;
      const part = this.#field(field, value, path);
      if (typeof part === 'string') json += part;
      else {
        (pendingParts ??= []).push(json, part);
        json = '';
      }
    }
    json += shared.slice(copiedUpTo);
    return pendingParts ? joinAsync(pendingParts, json) : json;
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

  #field(field: Field, value: unknown, path: Path): MaybePromise<Json> {
    const constant = value === false ? field.ifFalse : value === null || value === undefined ? field.ifNull : undefined;
    return constant ?? this.#value(field.start, field, field.shape, value, path, field.key);
  }

  #resolve(field: Field, row: Row, path: Path): unknown {
    const { definition, resolve } = field;
    try {
      const args = field.args ?? getArgumentValues(definition, field.nodes[0]!, this.#variables);
      if (resolve !== undefined) return resolve(row, args, this.#context, field.wantsInfo ? this.#info(field, path) : (undefined as never));
      const property = row[definition.name];
      return typeof property === 'function' ? property.call(row, args, this.#context, this.#info(field, path)) : property;
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /**
   * Serializes the value at `key` under the path `prev`. Errors always produce a promise, so that sibling fields in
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
        return start + toJson(shape.of.coerceOutputValue(value));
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
    return { fieldName, fieldNodes, returnType, parentType, path, schema, fragments, rootValue, operation, variableValues, ...asyncInfo };
  }
}

function isUsual({ usualValue }: Field, value: unknown): boolean {
  return usualValue === emptyList ? Array.isArray(value) && value.length === 0 : usualValue === (value ?? null);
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
