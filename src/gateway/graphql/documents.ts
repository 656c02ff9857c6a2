import { GraphQLError, NoFragmentCyclesRule, parse, specifiedRules, validate } from 'graphql';
import type { DocumentNode, GraphQLSchema } from 'graphql';
import { LRUCache } from 'lru-cache';
import { apiError } from '../errors.ts';
import { limits } from '../../config/limits.ts';
import { subscriptionKeepsItsField } from './subscription-rule.ts';
import { measure } from './measure.ts';
import type { Measures } from './measure.ts';
import { checkShape } from './query-limits.ts';

/** Documents that are remembered as parsed and checked. Programs have few of them; people who try queries must not fill the memory. */
export const documentsRememberedMax = 128;

const rules = [...specifiedRules, subscriptionKeepsItsField];

/** A parsed document whose shape is within the limits. Its complexity depends on the variables: `checkComplexity`. */
export interface ParsedDocument {
  readonly document: DocumentNode;
  readonly measures: Measures;
}

export type Prepared = ParsedDocument | { readonly errors: readonly GraphQLError[] };

interface Remembered {
  readonly parsed: Prepared;
  /** Absent until it is asked for. */
  validated?: Prepared;
}

const rememberedBySchema = new WeakMap<GraphQLSchema, LRUCache<string, Remembered>>();

/** Parses and measures, for an executor that validates by itself. Errors are remembered too: the same bad document again costs nothing. */
export function parseDocument(schema: GraphQLSchema, source: string): Prepared {
  return remembered(schema, source).parsed;
}

/** Parses, measures and validates. After `checkComplexity` the document can be executed. */
export function prepareDocument(schema: GraphQLSchema, source: string): Prepared {
  const entry = remembered(schema, source);
  return (entry.validated ??= validated(schema, entry.parsed));
}

function remembered(schema: GraphQLSchema, source: string): Remembered {
  // Checked first: such a text must not stay in memory as a key.
  if (source.length > limits.queryBytesMax || Buffer.byteLength(source) > limits.queryBytesMax) {
    return { parsed: { errors: [apiError('QUERY_TOO_COMPLEX', `A document has at most ${limits.queryBytesMax} bytes.`)] } };
  }
  let documents = rememberedBySchema.get(schema);
  if (documents === undefined) rememberedBySchema.set(schema, (documents = new LRUCache({ max: documentsRememberedMax })));
  let entry = documents.get(source);
  if (entry === undefined) documents.set(source, (entry = { parsed: parsed(schema, source) }));
  return entry;
}

function parsed(schema: GraphQLSchema, source: string): Prepared {
  try {
    const document = parse(source, { maxTokens: limits.queryTokensMax });
    // Before all other rules: the one that compares fields in pairs runs out of stack on large circles of fragments.
    const circles = validate(schema, document, [NoFragmentCyclesRule], { maxErrors: 10 });
    if (circles.length > 0) return { errors: circles };
    const measures = measure(schema, document);
    checkShape(measures);
    return { document, measures };
  } catch (error) {
    if (!(error instanceof GraphQLError)) throw error;
    const tooMany = error.message.includes(`more that ${limits.queryTokensMax} tokens`);
    return { errors: [tooMany ? apiError('QUERY_TOO_COMPLEX', `A document has at most ${limits.queryTokensMax} tokens.`) : error] };
  }
}

function validated(schema: GraphQLSchema, document: Prepared): Prepared {
  if ('errors' in document) return document;
  const errors = validate(schema, document.document, rules, { maxErrors: 10 });
  return errors.length > 0 ? { errors } : document;
}
