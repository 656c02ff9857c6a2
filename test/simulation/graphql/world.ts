import { crc32 } from 'node:zlib';
import {
  getNullableType,
  isAbstractType,
  isEnumType,
  isListType,
  isObjectType,
  type GraphQLObjectType,
  type GraphQLOutputType,
  type GraphQLSchema,
} from 'graphql';
import { apiError } from '../../../src/gateway/errors.ts';
import { networkApi } from '../../support/network-api.ts';
import { attachResolvers, createSchema } from '../../../src/gateway/graphql/schema.ts';
import { seededRandom, type Random } from '../../../src/platform/random.ts';
import { oneOf } from '../../api/graphql/generate-operation.ts';

// Starling's schema with synthetic resolvers. A field's value depends only on the seed, its path and its arguments, so every executor gets
// the same data. Failures are frequent: resolvers throw, reject, and return invalid values, as buggy code would.

export interface World {
  readonly schema: GraphQLSchema;
  seed: number;
}

const place = Symbol('place');
const type = Symbol('type');
interface FakeObject {
  readonly [place]: string;
  readonly [type]: string;
}

export const logId = '00000000-0000-4000-8000-000000000001' as never;

/** Internal values of each scalar. */
const scalars: Readonly<Record<string, (random: Random) => unknown>> = {
  ID: (random) => oneOf(['an id', 7], random),
  String: (random) => `"${Math.floor(random.float() * 1_000)}" é\u2028`,
  Boolean: (random) => random.float() < 0.5,
  Int: (random) => oneOf([0, 1, -7, 12, 1.5], random),
  Float: (random) => oneOf([0, 0.1, -3, 1e21, Number.NaN], random),
  Long: (random) => oneOf([0, 1, -7, 2 ** 40, 2 ** 60], random),
  JSON: (random) => oneOf([{}, { 'é"': [1.5, null, { run: '🏃' }] }, [], 'text', 0, false], random),
  DateTime: (random) => Math.floor(random.float() * 2e12),
  Position: (random) => ({ logId, commit: Math.floor(random.float() * 1_000), index: 0 }),
};

export function createWorld(): World {
  const world = { schema: createSchema(networkApi), seed: 0 };
  const { schema } = world;
  const randomAt = (at: string) => seededRandom(crc32(at, world.seed));

  function valueOf(wanted: GraphQLOutputType, at: string): unknown {
    const random = randomAt(at);
    const inner = getNullableType(wanted);
    if (random.float() < (inner === wanted ? 0.15 : 0.005)) return null;
    if (random.float() < 0.005) return new Error('given, not thrown');
    if (isListType(inner)) return Array.from({ length: random.float() * 4 }, (_, index) => valueOf(inner.ofType, `${at}.${index}`));
    if (isEnumType(inner)) return random.float() < 0.02 ? 'NONE_OF_THEM' : oneOf(inner.getValues(), random).value;
    if (isAbstractType(inner)) return objectOf(oneOf(schema.getPossibleTypes(inner), random), at);
    return isObjectType(inner) ? objectOf(inner, at) : scalars[inner.name]!(random);
  }

  function objectOf(made: GraphQLObjectType, at: string): object {
    const fields = made.getFields();
    const get = (own: FakeObject, key: string | symbol) => {
      const field = typeof key === 'string' ? fields[key] : undefined;
      return field === undefined ? Reflect.get(own, key) : valueOf(field.type, `${at}.${field.name}`);
    };
    return new Proxy<FakeObject>({ [place]: at, [type]: made.name }, { get });
  }

  function resolve(wanted: GraphQLOutputType, at: string): unknown {
    const random = randomAt(`${at}?`);
    const outcome = random.float();
    const error = random.float() < 0.5 ? new Error('a bug') : apiError('RATE_LIMITED');
    if (outcome < 0.03) throw error;
    if (outcome < 0.06) return Promise.reject(error);
    const value = valueOf(wanted, at);
    return outcome < 0.5 ? Promise.resolve(value) : value;
  }

  for (const [parent, fields] of networkApi.resolvers.flatMap((concern) => Object.entries(concern))) {
    if (parent === 'Subscription') continue;
    for (const name of Object.keys(fields)) {
      const { type: given } = (schema.getType(parent) as GraphQLObjectType).getFields()[name]!;
      const resolver = (source: FakeObject | undefined, args: object) =>
        resolve(given, `${source?.[place] ?? ''}.${name}(${JSON.stringify(args, sortKeys)})`);
      attachResolvers(schema, { [parent]: { [name]: resolver } });
    }
  }
  for (const each of Object.values(schema.getTypeMap())) if (isAbstractType(each)) each.resolveType = (made: FakeObject) => made[type];
  return world;
}

/** A `JSON.stringify` replacer that sorts object keys. */
function sortKeys(_: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).toSorted(([one], [other]) => (one < other ? -1 : 1)));
}
