import { GraphQLError, NoFragmentCyclesRule, parse, specifiedRules, validate, type DocumentNode, type GraphQLSchema } from 'graphql';
import { LRUCache } from 'lru-cache';
import { apiError } from '../errors.ts';
import { limits } from '../../config/limits.ts';
import { measure, type QueryAnalysis } from './measure.ts';
import { checkShape } from './query-limits.ts';

/** The size of the document cache. Applications use few documents, and ad hoc queries must not exhaust memory. */
export const cachedDocumentsMax = 128;

/** A parsed document within the depth and alias limits. Complexity depends on the variables, so `checkComplexity` runs per request. */
export interface ParsedDocument {
  readonly document: DocumentNode;
  readonly analysis: QueryAnalysis;
}

export type Prepared = ParsedDocument | { readonly errors: readonly GraphQLError[] };

interface CacheEntry {
  readonly parsed: Prepared;
  /** Computed on first use. */
  validated?: Prepared;
}

const cacheBySchema = new WeakMap<GraphQLSchema, LRUCache<string, CacheEntry>>();

/**
 * Parses and measures a document, for executors that do their own validation. Errors are cached too, so repeating a bad document is cheap.
 */
export function parseDocument(schema: GraphQLSchema, source: string): Prepared {
  return getOrParse(schema, source).parsed;
}

/** Parses, measures and validates a document. Call `checkComplexity` before executing it. */
export function prepareDocument(schema: GraphQLSchema, source: string): Prepared {
  const entry = getOrParse(schema, source);
  return (entry.validated ??= validateParsed(schema, entry.parsed));
}

function getOrParse(schema: GraphQLSchema, source: string): CacheEntry {
  // Check the size first, so that an oversized document never becomes a cache key.
  if (source.length > limits.queryBytesMax || Buffer.byteLength(source) > limits.queryBytesMax) {
    return { parsed: { errors: [apiError('QUERY_TOO_COMPLEX', `A document can have at most ${limits.queryBytesMax} bytes.`)] } };
  }
  let documents = cacheBySchema.get(schema);
  if (documents === undefined) cacheBySchema.set(schema, (documents = new LRUCache({ max: cachedDocumentsMax })));
  let entry = documents.get(source);
  if (entry === undefined) documents.set(source, (entry = { parsed: parseAndMeasure(schema, source) }));
  return entry;
}

function parseAndMeasure(schema: GraphQLSchema, source: string): Prepared {
  try {
    const document = parse(source, { maxTokens: limits.queryTokensMax });
    // This rule must run first: the overlapping-fields rule overflows the stack on large fragment cycles.
    const cycles = validate(schema, document, [NoFragmentCyclesRule], { maxErrors: 10 });
    if (cycles.length > 0) return { errors: cycles };
    const analysis = measure(schema, document);
    checkShape(analysis);
    return { document, analysis };
  } catch (error) {
    if (!(error instanceof GraphQLError)) throw error;
    const tooMany = error.message.includes(`more than ${limits.queryTokensMax} tokens`);
    return { errors: [tooMany ? apiError('QUERY_TOO_COMPLEX', `A document can have at most ${limits.queryTokensMax} tokens.`) : error] };
  }
}

function validateParsed(schema: GraphQLSchema, document: Prepared): Prepared {
  if ('errors' in document) return document;
  const errors = validate(schema, document.document, specifiedRules, { maxErrors: 10 });
  return errors.length > 0 ? { errors } : document;
}
