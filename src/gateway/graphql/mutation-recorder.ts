import {
  Kind,
  getNullableType,
  isInputObjectType,
  isNonNullType,
  isRequiredInputField,
  type DocumentNode,
  type GraphQLArgument,
  type GraphQLField,
  type GraphQLFieldResolver,
  type SelectionSetNode,
} from 'graphql';
import { comparePositions, type Position } from '../../events/position.ts';
import { isRecord } from '../../platform/json.ts';

type Field = GraphQLField<unknown, unknown>;
type FieldResolver = GraphQLFieldResolver<unknown, unknown>;
type Arguments = Readonly<Record<string, unknown>>;

/** Supplies command ids to the mutations of one operation, and collects their outcomes, whichever fields the document selects. */
export class MutationRecorder {
  /** The position of the newest write. */
  position: Position | undefined;
  readonly userErrors: { readonly responseKey: string; readonly error: unknown }[] = [];
  readonly #commandId: string;
  #count = 0;

  constructor(commandId: string) {
    this.#commandId = commandId;
  }

  /** Mutations run in the order of the document, so each gets the same id in every attempt. */
  nextCommandId(): string {
    return this.#count++ === 0 ? this.#commandId : `${this.#commandId}.${this.#count}`;
  }

  recordWrite(position: Position): void {
    if (this.position === undefined || comparePositions(position, this.position) > 0) this.position = position;
  }

  recordPayload(responseKey: string, payload: unknown): void {
    if (!isRecord(payload)) return;
    const { position, userErrors } = payload;
    // A payload type from an extension can use this name for something else.
    if (isRecord(position) && 'logId' in position) this.recordWrite(position as unknown as Position);
    if (Array.isArray(userErrors)) for (const error of userErrors) this.userErrors.push({ responseKey, error });
  }
}

/** Connects a mutation's resolver to the operation's recorder, if there is one. */
export function withRecorder(field: Field, resolve: FieldResolver): FieldResolver {
  const name = findCommandIdArgument(field)?.name;
  return (source, args: Arguments, context, info) => {
    const { recorder } = context as { readonly recorder?: MutationRecorder };
    if (recorder === undefined) return resolve(source, args, context, info);
    const fill = (values?: Arguments | null) => ({ ...values, commandId: values?.['commandId'] ?? recorder.nextCommandId() });
    const filled = name === undefined ? args : name === 'commandId' ? fill(args) : { ...args, [name]: fill(args[name] as Arguments) };
    return Promise.resolve(resolve(source, filled, context, info)).then((payload) => {
      recorder.recordPayload(String(info.path.key), payload);
      return payload;
    });
  };
}

/** Returns the argument `commandId`, or an input object to which it can always be added. */
export function findCommandIdArgument({ args }: Field): GraphQLArgument | undefined {
  return args.find(({ name, type }) => {
    const input = getNullableType(type);
    if (!isInputObjectType(input)) return name === 'commandId';
    const fields = input.getFields();
    return 'commandId' in fields && (isNonNullType(type) || !Object.values(fields).some(isRequiredInputField));
  });
}

/** Includes the fields of fragments, and fields that a directive may skip. */
export function rootFieldNames({ definitions }: DocumentNode, root: SelectionSetNode): string[] {
  const fragments = definitions.filter((definition) => definition.kind === Kind.FRAGMENT_DEFINITION);
  const names: string[] = [];
  // The loop also visits what it adds, and visits each fragment only once.
  const sets = new Set<SelectionSetNode | undefined>([root]);
  for (const set of sets) {
    for (const selection of set?.selections ?? []) {
      if (selection.kind === Kind.FIELD) names.push(selection.name.value);
      else if (selection.kind === Kind.INLINE_FRAGMENT) sets.add(selection.selectionSet);
      else sets.add(fragments.find(({ name }) => name.value === selection.name.value)?.selectionSet);
    }
  }
  return names;
}
