import {
  getNamedType,
  getNullableType,
  isAbstractType,
  isEnumType,
  isInputObjectType,
  isInterfaceType,
  isLeafType,
  isListType,
  isNonNullType,
  isObjectType,
  type GraphQLArgument,
  type GraphQLCompositeType,
  type GraphQLField,
  type GraphQLInputType,
  type GraphQLNamedInputType,
  type GraphQLSchema,
} from 'graphql';
import { formatPosition } from '../../../src/events/position.ts';
import type { Random } from '../../../src/platform/random.ts';
import { oneOf } from '../../api/graphql/generate-operation.ts';
import type { Variables } from './compare.ts';
import { logId } from './world.ts';

export interface RandomOperation {
  readonly query: string;
  /** Returns new random variables on each call. */
  readonly variables: () => Variables;
}

const depthMax = 5;
const texts = ['a', '', 'é"\\\n', 'null'];
const values: Readonly<Record<string, readonly unknown[]>> = {
  Int: [0, 1, 3],
  Boolean: [true, false],
  ID: ['a', 7],
  Position: [formatPosition({ logId, commit: 3, index: 0 })],
};
const invalidValues = [1.5, 'wrong', true, [], {}, null];

/** Generates a valid operation with arguments, variables with and without defaults, aliases, @skip and @include, and reused fragments. */
export function randomOperation(schema: GraphQLSchema, random: Random): RandomOperation {
  const kind = random.float() < 0.8 ? 'query' : 'mutation';
  const writer = new Writer(schema, random);
  const selections = writer.selections(schema.getRootType(kind)!, 0);
  const declared = writer.variables.map(({ text }) => text).join(', ');
  return {
    query: `${kind} ${declared && `(${declared})`} { ${selections} } ${writer.fragments.map(({ text }) => text).join(' ')}`,
    variables: () => writer.values(),
  };
}

type Input = Pick<GraphQLArgument, 'name' | 'type' | 'default'>;

class Writer {
  readonly variables: { readonly name: string; readonly type: GraphQLInputType; readonly text: string }[] = [];
  readonly fragments: { readonly type: GraphQLCompositeType; readonly text: string }[] = [];
  readonly #schema: GraphQLSchema;
  readonly #random: Random;
  /** Operations with @skip or @include are never compiled, so most generated operations have none. */
  readonly #hasConditions: boolean;
  #names = 0;

  constructor(schema: GraphQLSchema, random: Random) {
    this.#schema = schema;
    this.#random = random;
    this.#hasConditions = this.#chance(0.3);
  }

  selections(type: GraphQLCompositeType, depth: number): string {
    const chosen = Array.from({ length: 1 + this.#random.float() * 3 }, () => this.#selection(type, depth));
    // Duplicate a selection, to exercise field merging.
    if (this.#chance(0.15)) chosen.push(oneOf(chosen, this.#random));
    return chosen.join(' ');
  }

  #chance(chance: number): boolean {
    return this.#random.float() < chance;
  }

  #selection(type: GraphQLCompositeType, depth: number): string {
    if (isAbstractType(type) ? this.#chance(0.9) : this.#chance(0.2)) return this.#fragment(type, depth);
    const fields = isObjectType(type) || isInterfaceType(type) ? Object.values(type.getFields()) : [];
    const possible = depth < depthMax ? fields : fields.filter((field) => isLeafType(getNamedType(field.type)));
    return possible.length === 0 || this.#chance(0.1)
      ? `__typename${this.#conditions()}`
      : this.#field(oneOf(possible, this.#random), depth);
  }

  #field(field: GraphQLField<unknown, unknown>, depth: number): string {
    const given = this.#arguments(field.args);
    const alias = given === '' && this.#chance(0.8) ? '' : `a${(this.#names += 1)}: `;
    const named = getNamedType(field.type);
    const inner = isLeafType(named) ? '' : ` { ${this.selections(named as GraphQLCompositeType, depth + 1)} }`;
    return `${alias}${field.name}${given && `(${given})`}${this.#conditions()}${inner}`;
  }

  #fragment(type: GraphQLCompositeType, depth: number): string {
    const known = this.fragments.findIndex((fragment) => fragment.type === type);
    if (known !== -1 && this.#chance(0.5)) return `...F${known}${this.#conditions()}`;
    const inner = isAbstractType(type) ? oneOf(this.#schema.getPossibleTypes(type), this.#random) : type;
    const selections = `{ ${this.selections(inner, depth + 1)} }`;
    if (this.#chance(0.5)) return `... on ${inner.name}${this.#conditions()} ${selections}`;
    this.fragments.push({ type: inner, text: `fragment F${this.fragments.length} on ${inner.name} ${selections}` });
    return `...F${this.fragments.length - 1}${this.#conditions()}`;
  }

  #conditions(): string {
    if (!this.#hasConditions || this.#chance(0.7)) return '';
    return ['skip', 'include']
      .filter(() => this.#chance(0.6))
      .map((name) => ` @${name}(if: ${this.#value(this.#schema.getDirective(name)!.args[0]!)})`)
      .join('');
  }

  /** Generates the arguments of a field, or the fields of an input object. */
  #arguments(all: readonly Input[], plain = false): string {
    return this.#pickInputs(all)
      .map((each) => `${each.name}: ${this.#value(each, plain)}`)
      .join(' ');
  }

  #pickInputs<Each extends Input>(all: readonly Each[]): Each[] {
    return all.filter(({ type, default: defaultValue }) => (isNonNullType(type) && defaultValue === undefined) || this.#chance(0.35));
  }

  /** Generates a literal. Any part of it may be a variable, unless `plain` is set. */
  #value(input: Pick<Input, 'type' | 'default'>, plain = false): string {
    if (!plain && this.#chance(0.4)) return this.#variable(input);
    const { type } = input;
    const inner = getNullableType(type);
    if (inner === type && this.#chance(0.1)) return 'null';
    if (isListType(inner)) return `[${this.#some(() => this.#value({ type: inner.ofType, default: undefined }, plain)).join(' ')}]`;
    if (isInputObjectType(inner)) return `{ ${this.#arguments(Object.values(inner.getFields()), plain)} }`;
    return isEnumType(inner) ? String(this.#scalar(inner)) : JSON.stringify(this.#scalar(inner));
  }

  #variable({ type, default: defaultValue }: Pick<Input, 'type' | 'default'>): string {
    const name = `v${(this.#names += 1)}`;
    const hasDefault = this.#chance(0.3);
    // If there is a default, a nullable variable may be used in a non-null position.
    const own = isNonNullType(type) && (hasDefault || defaultValue !== undefined) && this.#chance(0.5) ? type.ofType : type;
    const fallback = hasDefault ? ` = ${this.#value({ type: own, default: undefined }, true)}` : '';
    this.variables.push({ name, type: own, text: `$${name}: ${String(own)}${fallback}` });
    return `$${name}`;
  }

  /** Generates values for the variables, and occasionally omits a required one. */
  values(): Variables {
    const given = this.variables.filter(({ type, text }) => !this.#chance(isNonNullType(type) && !text.includes('=') ? 0.01 : 0.3));
    return Object.fromEntries(given.map(({ name, type }) => [name, this.#json(type, 0.02)]));
  }

  /** Generates a JSON value. `mistakes` is the probability that any part of it has the wrong type. */
  #json(type: GraphQLInputType, mistakes: number): unknown {
    if (this.#chance(mistakes)) return oneOf(invalidValues, this.#random);
    const inner = getNullableType(type);
    if (inner === type && this.#chance(0.1)) return null;
    if (isListType(inner)) return this.#some(() => this.#json(inner.ofType, mistakes));
    if (!isInputObjectType(inner)) return this.#scalar(inner);
    const fields = this.#pickInputs(Object.values(inner.getFields()));
    return Object.fromEntries(fields.map((field) => [field.name, this.#json(field.type, mistakes)]));
  }

  #some<Each>(make: () => Each): Each[] {
    return Array.from({ length: this.#random.float() * 3 }, make);
  }

  #scalar(type: GraphQLNamedInputType): unknown {
    return isEnumType(type) ? oneOf(type.getValues(), this.#random).name : oneOf(values[type.name] ?? texts, this.#random);
  }
}
