import { getVariableValues, visit, type GraphQLSchema, type OperationDefinitionNode } from 'graphql';
import { LRUCache } from 'lru-cache';
import { scaledCacheSize } from '../../platform/machine-memory.ts';
import type { MaybePromise } from '../../platform/maybe-promise.ts';
import type { SiteContext } from '../context.ts';
import { cachedDocumentsMax, prepareDocument } from './documents.ts';
import { Execution, type SerializedResult } from './execution.ts';
import { planOperation, type Plan } from './plan.ts';
import type { GraphqlRequest } from './request.ts';
import { TemplateCache } from './templates.ts';

// Frequent operations are compiled to a plan that serializes the response directly to JSON. Cached posts and users are rendered once, and
// then copied from templates. `test/simulation/graphql` compares the results with those of graphql-js.

/** The number of executions before an operation is compiled. Mutable so that tests can lower it. */
export const compilation = { after: 2 };

/** Larger documents are not compiled, because plans stay in memory. A fragment's fields count once per spread. */
export const compiledFieldsMax = 600;

/** The same limit on variable errors per request as in graphql-js. */
const variableErrorsMax = 50;

const templatesBytesMax = 32 * 1024 ** 2;

/** A gateway's plan cache, keyed by the operation's AST node. */
export class CompiledOperations {
  readonly #schema: GraphQLSchema;
  readonly #templates: TemplateCache;
  readonly #entries = new LRUCache<OperationDefinitionNode, { requests: number; plan?: Plan | undefined }>({ max: cachedDocumentsMax });

  constructor(schema: GraphQLSchema, bytesMax = scaledCacheSize(templatesBytesMax)) {
    this.#schema = schema;
    this.#templates = new TemplateCache(bytesMax);
  }

  /** Returns undefined if the operation is not compiled. The caller then falls back to graphql-js. */
  execute(definition: OperationDefinitionNode, request: GraphqlRequest, context: SiteContext): MaybePromise<SerializedResult> | undefined {
    let entry = this.#entries.get(definition);
    if (entry === undefined) this.#entries.set(definition, (entry = { requests: 0 }));
    if (entry.requests++ === compilation.after) entry.plan = this.#compile(definition, request.query);
    if (entry.plan === undefined) return undefined;
    const declared = definition.variableDefinitions ?? [];
    const { variableValues, errors } = getVariableValues(this.#schema, declared, request.variables ?? {}, { maxErrors: variableErrorsMax });
    return errors ? { errors } : new Execution(entry.plan, this.#templates.forSite(context), variableValues, context).run();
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
