import {
  getNamedType,
  getNullableType,
  isAbstractType,
  isEnumType,
  isInputObjectType,
  isListType,
  isNonNullType,
  isObjectType,
  isScalarType,
  type GraphQLArgument,
  type GraphQLField,
  type GraphQLInputField,
  type GraphQLInputType,
  type GraphQLObjectType,
  type GraphQLSchema,
} from 'graphql';
import type { Random } from '../../../src/platform/random.ts';

// Generates random operations from the schema, so that new fields are covered automatically.

export interface GeneratedOperation {
  readonly kind: OperationKind;
  readonly field: string;
  readonly query: string;
  readonly variables: Readonly<Record<string, unknown>>;
}
export type OperationKind = 'query' | 'mutation' | 'subscription';

/** Real values for arguments, which are chosen by the argument's name or type. */
export interface KnownValues {
  readonly handles: readonly string[];
  readonly ids: readonly string[];
  readonly cursors: readonly string[];
  readonly positions: readonly string[];
  readonly passwords: readonly string[];
}

const depthMax = 4;
const fieldsPerObjectMax = 5;

const hostile = [
  '',
  ' ',
  '%',
  "'",
  `'; drop table network6.posts; --`,
  '\\',
  '"}{',
  '\0',
  '\u{d800}',
  '\u202e\u200b',
  '__proto__',
  'constructor',
  'null',
  '-1',
  '1e999',
  '../../etc',
  '<script>alert(1)</script>',
  '#',
  '@',
  '#é\u0301 @\u212a',
  `@${'a'.repeat(30_000)}`,
  '👩‍👩‍👧‍👧'.repeat(200),
  'x'.repeat(501),
  '00000000-0000-0000-0000-000000000000',
];
const words = ['Good morning', '#sky over @somebody', 'a b c', 'en', 'de-CH', 'sky'];
const numbers = [0, 1, 2, 5, 20, 100, 101, -1, 2 ** 31 - 1, -(2 ** 31)];

/** Selects the root field `wanted`, or a random one if it is omitted. */
export function generateOperation(
  schema: GraphQLSchema,
  kind: OperationKind,
  known: KnownValues,
  random: Random,
  wanted?: string,
): GeneratedOperation {
  const fields = schema.getRootType(kind)!.getFields();
  const field = wanted === undefined ? oneOf(Object.values(fields), random) : fields[wanted]!;
  const generator = new Generator(schema, known, random);
  const selected = generator.select(field, 0);
  const declared = [...generator.types].map(([name, type]) => `$${name}: ${type}`).join(', ');
  const query = `${kind} ${declared === '' ? '' : `(${declared})`} { ${selected} }`;
  return { kind, field: field.name, query, variables: generator.values };
}

class Generator {
  readonly types = new Map<string, string>();
  readonly values: Record<string, unknown> = {};

  readonly schema: GraphQLSchema;
  readonly known: KnownValues;
  readonly random: Random;

  constructor(schema: GraphQLSchema, known: KnownValues, random: Random) {
    this.schema = schema;
    this.known = known;
    this.random = random;
  }

  /** Returns a field with variables for its arguments, and a random selection of subfields. */
  select(field: GraphQLField<unknown, unknown>, depth: number): string {
    const given = field.args.filter((argument) => isNonNullType(argument.type) || this.random.float() < (depth === 0 ? 0.25 : 0.1));
    const texts = given.map((argument) => {
      const name = `v${this.types.size}`;
      this.types.set(name, String(argument.type));
      this.values[name] = this.value(argument, argument.type);
      return `${argument.name}: $${name}`;
    });
    return `${field.name}${texts.length > 0 ? `(${texts.join(', ')})` : ''}${this.fieldsOf(field, depth)}`;
  }

  private fieldsOf({ type }: GraphQLField<unknown, unknown>, depth: number): string {
    const named = getNamedType(type);
    if (isObjectType(named)) return ` { ${this.randomSelection(named, depth)} }`;
    if (!isAbstractType(named)) return '';
    const each = this.schema
      .getPossibleTypes(named)
      .map((possible) => `... on ${possible.name} { ${this.randomSelection(possible, depth)} }`);
    return ` { __typename ${each.join(' ')} }`;
  }

  /** Always selects `__typename` and `id`, which the test needs to identify the object. */
  private randomSelection(type: GraphQLObjectType, depth: number): string {
    const fields = Object.values(type.getFields());
    const isLeaf = (field: GraphQLField<unknown, unknown>) =>
      !isObjectType(getNamedType(field.type)) && !isAbstractType(getNamedType(field.type));
    const possible = fields.filter((field) => field.name !== 'id' && (depth < depthMax || isLeaf(field)));
    // Always select the entries of a connection, and user errors.
    const wanted = possible.filter(({ name }) => name === 'edges' || name === 'node' || name === 'userErrors');
    while (wanted.length < Math.min(fieldsPerObjectMax, possible.length) && this.random.float() < 0.8) {
      const next = oneOf(possible, this.random);
      if (!wanted.includes(next)) wanted.push(next);
    }
    // Aliases prevent conflicts with fields of the same name in other fragments.
    const named = wanted.map(
      (field) => `${isAmbiguous(type, field) ? `${type.name}_${field.name}: ` : ''}${this.select(field, depth + 1)}`,
    );
    return ['__typename', ...(type.getFields()['id'] ? ['id'] : []), ...named].join(' ');
  }

  private value(argument: GraphQLArgument | GraphQLInputField, type: GraphQLInputType): unknown {
    const { random } = this;
    if (!isNonNullType(type) && random.float() < 0.1) return null;
    const inner = getNullableType(type);
    if (isListType(inner)) return Array.from({ length: Math.floor(random.float() * 3) }, () => this.value(argument, inner.ofType));
    if (isEnumType(inner)) return oneOf(inner.getValues(), random).name;
    if (isInputObjectType(inner)) {
      const fields = Object.values(inner.getFields()).filter((field) => isNonNullType(field.type) || random.float() < 0.4);
      return Object.fromEntries(fields.map((field) => [field.name, this.value(field, field.type)]));
    }
    return isScalarType(inner) ? this.scalar(argument.name, inner.name) : null;
  }

  private scalar(argument: string, type: string): unknown {
    const { random, known } = this;
    if (type === 'Int' || type === 'Long') return oneOf(random.float() < 0.7 ? numbers.slice(1, 4) : numbers, random);
    if (type === 'Float') return oneOf([0, -1, 0.5, 1e300], random);
    if (type === 'Boolean') return random.float() < 0.5;
    if (random.float() < 0.2) return oneOf(hostile, random);
    if (type === 'DateTime') return oneOf(['0001-01-01T00:00:00Z', '2031-01-01T00:00:00+02:00', '9999-12-31T23:59:59Z'], random);
    if (type === 'Position') return oneOf(known.positions, random);
    if (argument === 'commandId') return oneOf(['same', `c${random.float()}`], random);
    if (type === 'ID') return oneOf(known.ids, random);
    if (/after|before|upTo/.test(argument)) return oneOf(known.cursors, random);
    if (/handle/i.test(argument)) return oneOf(known.handles, random);
    if (/password/i.test(argument)) return oneOf(known.passwords, random);
    return oneOf(random.float() < 0.7 ? words : [...known.handles, ...known.ids, ...known.cursors], random);
  }
}

function isAmbiguous(type: GraphQLObjectType, { name }: GraphQLField<unknown, unknown>): boolean {
  return type.getInterfaces().length > 0 && name !== 'id';
}

export function oneOf<Item>(items: readonly Item[], random: Random): Item {
  return items[Math.floor(random.float() * items.length)]!;
}
