import type { Extension } from '../../../../bin/extension.d.ts';
import { limits } from '../../../config/limits.ts';
import { isRecord } from '../../../platform/json.ts';
import { invalidName, unknownProperties, type Problems } from './problems.ts';
import { findFeedProblems } from './validate-feeds.ts';
import { findTableProblems } from './validate-tables.ts';

const properties = [
  'apiVersion',
  'name',
  'version',
  'tables',
  'feeds',
  'typeDefs',
  'resolvers',
  'beforePost',
] satisfies (keyof Extension)[];

/** Versions are stored in an `integer` column. */
const versionMax = 2 ** 31 - 1;

/** Checks the shape of a module's default export. */
export function* findProblems(exported: unknown): Problems {
  if (!isRecord(exported)) return yield 'the default export must be an object, such as { apiVersion: 1, name: "shop", version: 1 }';
  const { apiVersion, name, version, tables = {}, feeds = {}, typeDefs = '', resolvers = {}, beforePost } = exported;
  // A module for a later API may have other properties, so its version is the more useful error.
  if (apiVersion !== 1) yield 'apiVersion must be 1, the only version that this release of Starling supports';
  yield* unknownProperties(exported, properties);
  yield* invalidName(name, 'name', limits.extensionNameLengthMax);
  if (typeof version !== 'number' || !Number.isInteger(version) || version < 1 || version > versionMax)
    yield `version must be an integer from 1 to ${versionMax}`;
  yield* findTableProblems(tables);
  yield* findFeedProblems(feeds);
  if (typeof typeDefs !== 'string') yield 'typeDefs must be a string of GraphQL SDL, not a parsed document or a list';
  yield* findResolverProblems(resolvers);
  if (beforePost !== undefined && typeof beforePost !== 'function') yield 'beforePost must be a function';
}

function* findResolverProblems(resolvers: unknown): Problems {
  if (!isRecord(resolvers)) return yield 'resolvers must be an object with a property for each GraphQL type';
  for (const [type, fields] of Object.entries(resolvers)) {
    if (type === 'Subscription') yield 'resolvers.Subscription: an extension cannot add subscriptions; use the event feed instead';
    if (!isRecord(fields)) return yield `resolvers.${type} must be an object with a function for each field`;
    for (const [field, resolver] of Object.entries(fields))
      if (typeof resolver !== 'function') yield `resolvers.${type}.${field} must be a function`;
  }
}
