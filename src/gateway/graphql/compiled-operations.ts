import { defaultTypeResolver, getArgumentValues, getVariableValues, locatedError, responsePathAsArray, visit } from 'graphql';
import type { GraphQLError, GraphQLResolveInfo, GraphQLSchema, OperationDefinitionNode, ResponsePath } from 'graphql';
import { LRUCache } from 'lru-cache';
import { documentsRememberedMax, prepareDocument } from './documents.ts';
import type { GraphqlRequest } from './request.ts';
import { planOperation } from './plan.ts';
import type { Field, Plan, Selection, Shape } from './plan.ts';

// An operation that comes often is compiled to a plan, and its answer is written straight as JSON. What all viewers see alike of a post or a person is
// written once and kept: the pieces. All other fields are holes between them. `test/simulation/graphql` compares the answers with those of GraphQL itself.

/** How often an operation is executed before it is compiled. */
export const compiledAfter = 2;

/** A larger document is not compiled, since plans stay in memory. Fields of fragments count wherever they are spread. */
const compiledFieldsMax = 200;

/** Errors that are told of the variables of one request, as in an execution by GraphQL itself. */
const variableErrorsMax = 50;

/** Room for the pieces of all operations. */
const piecesBytesMax = 32 * 1024 ** 2;

/** JSON in UTF-8, one character for each byte. Such texts are joined and sent without being encoded again. */
export type Json = string;

/** `json`: of `data`; absent where nothing was executed. */
export interface Executed {
  readonly json?: Json | undefined;
  readonly errors?: readonly GraphQLError[] | undefined;
}

/** The operations of one gateway, by their definition in a parsed document. */
export class CompiledOperations {
  readonly #schema: GraphQLSchema;
  readonly #pieces: Pieces;
  readonly #known = new LRUCache<OperationDefinitionNode, { requests: number; plan?: Plan | undefined }>({ max: documentsRememberedMax });

  constructor(schema: GraphQLSchema, bytesMax = piecesBytesMax) {
    this.#schema = schema;
    this.#pieces = new Pieces(bytesMax);
  }

  /** Undefined: GraphQL itself has to execute it. */
  execute(definition: OperationDefinitionNode, request: GraphqlRequest, context: unknown): Later<Executed> | undefined {
    let known = this.#known.get(definition);
    if (known === undefined) this.#known.set(definition, (known = { requests: 0 }));
    if (known.requests++ === compiledAfter) known.plan = this.#compile(definition, request.query);
    if (known.plan === undefined) return undefined;
    const declared = definition.variableDefinitions ?? [];
    const { coerced, errors } = getVariableValues(this.#schema, declared, request.variables ?? {}, { maxErrors: variableErrorsMax });
    return errors ? { errors } : new Execution(known.plan, this.#pieces, coerced, context).run();
  }

  #compile(definition: OperationDefinitionNode, query: string): Plan | undefined {
    const prepared = prepareDocument(this.#schema, query);
    if ('errors' in prepared || prepared.measures.fields > compiledFieldsMax) return undefined;
    // With `@skip` and `@include` the fields differ from request to request.
    let hasDirective = false;
    visit(prepared.document, { Directive: () => void (hasDirective = true) });
    return hasDirective ? undefined : planOperation(this.#schema, prepared.document, definition);
  }
}

type Later<Value> = Value | Promise<Value>;
type Row = Readonly<Record<string, unknown>>;
type Path = ResponsePath | undefined;

const rootValue: Row = Object.freeze({});
const noArguments = Object.freeze({});

/** Section 6 of the specification for one request. It makes no promise where no resolver gave one. */
class Execution {
  readonly #plan: Plan;
  readonly #pieces: Pieces;
  readonly #variables: Row;
  readonly #context: unknown;
  #errors: GraphQLError[] | undefined;

  constructor(plan: Plan, pieces: Pieces, variables: Row, context: unknown) {
    this.#plan = plan;
    this.#pieces = pieces;
    this.#variables = variables;
    this.#context = context;
  }

  async run(): Promise<Executed> {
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

  // Each of these gives `start`, followed by its own JSON.

  #object(start: Json, selection: Selection, row: Row, path: Path): Later<Json> {
    if (selection.fields.length === 0) return `${start}{}`;
    const kept = selection.pieces > 0 ? this.#pieces.of(selection, row['id']) : undefined;
    let json = start;
    let before: Later<Json>[] | undefined;
    for (const field of selection.fields) {
      const part = this.#field(field, row, path, kept);
      if (typeof part === 'string') json += part;
      else {
        (before ??= []).push(json, part);
        json = '';
      }
    }
    return before ? joinLater(before, `${json}}`) : `${json}}`;
  }

  #list(start: Json, field: Field, shape: Shape, values: Iterable<unknown>, path: Path): Later<Json> {
    let json = `${start}[`;
    let before: Later<Json>[] | undefined;
    let at = 0;
    for (const value of values) {
      const part = this.#value(at > 0 ? ',' : '', field, shape, value, path, at++);
      if (typeof part === 'string') json += part;
      else {
        (before ??= []).push(json, part);
        json = '';
      }
    }
    return before ? joinLater(before, `${json}]`) : `${json}]`;
  }

  /** A piece serves only for the very value that it was written from: so it is never old, and never another viewer's. */
  #field(field: Field, row: Row, path: Path, kept: Kept | undefined): Later<Json> {
    const { piece, start } = field;
    const value = this.#resolve(field, row, path);
    // Most holes are one of these.
    const usual = value === false ? field.ifFalse : value === null || value === undefined ? field.ifNull : undefined;
    if (usual !== undefined) return usual;
    const isPiece = kept !== undefined && piece >= 0 && (typeof value === 'string' || typeof value === 'number');
    if (isPiece && kept[2 * piece] === value) return kept[2 * piece + 1] as Json;
    const json = this.#value(start, field, field.shape, value, path, field.key);
    return isPiece && typeof json === 'string' ? this.#pieces.keep(kept, piece, value, json) : json;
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

  /** What stands under `key` of `prev`. After an error it gives a promise: so that is never kept, and all that was begun beside it is waited for. */
  #value(start: Json, field: Field, shape: Shape, value: unknown, prev: Path, key: string | number): Later<Json> {
    if (value instanceof Promise) return this.#later(start, field, shape, value, prev, key);
    try {
      const json = this.#complete(start, field, shape, value, prev, key);
      return typeof json === 'string' || !shape.isNullable ? json : json.catch(this.#onError(start, field, shape, prev, key));
    } catch (error) {
      return this.#later(start, field, shape, Promise.reject(error), prev, key);
    }
  }

  #later(start: Json, field: Field, shape: Shape, value: Promise<unknown>, prev: Path, key: string | number): Promise<Json> {
    return value.then((late) => this.#value(start, field, shape, late, prev, key), this.#onError(start, field, shape, prev, key));
  }

  /** An error rises to the nearest place that may be null. */
  #onError(start: Json, { nodes }: Field, { isNullable }: Shape, prev: Path, key: string | number) {
    return (cause: unknown): Json => {
      const error = locatedError(cause, nodes, responsePathAsArray(pathOf(prev, key)));
      if (!isNullable) throw error;
      (this.#errors ??= []).push(error);
      return `${start}null`;
    };
  }

  #complete(start: Json, field: Field, shape: Shape, value: unknown, prev: Path, key: string | number): Later<Json> {
    if (value === null || value === undefined) {
      if (shape.isNullable) return `${start}null`;
      throw new Error(`Cannot return null for non-nullable field ${field.parentType.name}.${field.definition.name}.`);
    }
    if (value instanceof Error) throw value;
    switch (shape.kind) {
      case 'leaf':
        return start + toJson(shape.of.serialize(value));
      case 'list':
        return this.#list(start, field, shape.of, value as Iterable<unknown>, pathOf(prev, key));
      case 'object':
        return this.#object(start, shape.of, value as Row, pathOf(prev, key));
      case 'abstract': {
        const typeName = (shape.of.resolveType ?? defaultTypeResolver)(value, this.#context, this.#info(field, prev), shape.of);
        return this.#object(start, shape.selectionOf(typeName), value as Row, pathOf(prev, key));
      }
    }
  }

  #info({ definition, nodes: fieldNodes, parentType, key }: Field, prev: Path): GraphQLResolveInfo {
    const { schema, fragments, operation } = this.#plan;
    const { name: fieldName, type: returnType } = definition;
    const [path, variableValues] = [pathOf(prev, key), this.#variables];
    return { fieldName, fieldNodes, returnType, parentType, path, schema, fragments, rootValue, operation, variableValues };
  }
}

function pathOf(prev: Path, key: string | number): ResponsePath {
  return { prev, key, typename: undefined };
}

/** `Promise.all` would make a promise of each text too. */
function joinLater(parts: Later<Json>[], end: Json): Promise<Json> {
  return new Promise((resolve, reject) => {
    let missing = 0;
    parts.forEach((part, at) => {
      if (typeof part === 'string') return;
      missing += 1;
      part.then((json) => {
        parts[at] = json;
        if (--missing === 0) resolve((parts as Json[]).reduce((all, each) => all + each) + end);
      }, reject);
    });
  });
}

/** The pieces of one row, in pairs: a value, and its JSON with the key. */
type Kept = (string | number | undefined)[];

/** What a row and a piece take at the most, besides their texts. */
const bytesPerRow = 160;
const bytesPerPiece = 64;

/** When their room is full all go at once: those that are still read are soon written again. */
class Pieces {
  readonly #bytesMax: number;
  #rows = new WeakMap<Selection, Map<unknown, Kept>>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  of(selection: Selection, id: unknown): Kept {
    if (this.#bytes > this.#bytesMax) [this.#rows, this.#bytes] = [new WeakMap(), 0];
    let rows = this.#rows.get(selection);
    if (rows === undefined) this.#rows.set(selection, (rows = new Map()));
    let kept = rows.get(id);
    if (kept === undefined) {
      rows.set(id, (kept = Array<undefined>(2 * selection.pieces)));
      this.#bytes += bytesPerRow + bytesPerPiece * selection.pieces;
    }
    return kept;
  }

  keep(kept: Kept, piece: number, value: string | number, json: Json): Json {
    this.#bytes += json.length + (typeof value === 'string' ? 2 * value.length : 0);
    kept[2 * piece] = value;
    // So it is one text, and no longer the parts that it was joined from.
    return (kept[2 * piece + 1] = [json[0], json.slice(1)].join(''));
  }
}

const needsNoEscape = /^[ !#-[\]-~]*$/;

export function toJson(value: unknown): Json {
  if (typeof value === 'boolean') return value ? 'true' : 'false';
  if (Number.isFinite(value)) return String(value);
  if (typeof value === 'string' && needsNoEscape.test(value)) return `"${value}"`;
  return Buffer.from(JSON.stringify(value)).toString('latin1');
}

export function bytesOf(json: Json): Buffer {
  return Buffer.from(json, 'latin1');
}
