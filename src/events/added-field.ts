import type { EventDefinition } from './event-types.ts';
import type { Fields } from './fields.ts';

type Declared = Pick<EventDefinition<never, readonly unknown[]>, 'version' | 'generation' | 'toFields' | 'upcasters'> & {
  fromFields(stored: readonly unknown[]): unknown;
  readonly fields: Fields;
};

/**
 * Completes the definition of an event whose latest version appended `count` optional fields. An event without them is still written as the
 * previous version, which nodes of `previousGeneration` can read. If several versions each appended that many, list the generations before them.
 */
export function withAddedField<Definition extends Declared>(
  previousGeneration: number | readonly number[],
  definition: Definition,
  count = 1,
): Definition {
  const generations = [previousGeneration, definition.generation].flat();
  const steps = generations.length - 1;
  const firstVersion = definition.version - steps;
  const names = Object.keys(definition.fields);
  const added = names.slice(-steps * count);
  const absent = added.map(() => null);
  /** How many of the later versions an event needs. */
  const stepsOf = (event: Readonly<Record<string, unknown>>) =>
    Math.ceil((added.findLastIndex((name) => event[name] !== undefined) + 1) / count);
  const upcast = (stored: readonly unknown[]) => [...stored, ...absent.slice(0, count)];
  return {
    ...definition,
    oldest: (event: never) => ({ version: firstVersion + stepsOf(event), generation: generations[stepsOf(event)] }),
    toFields: (event: never) => definition.toFields(event).slice(0, names.length - (steps - stepsOf(event)) * count),
    // It must also accept what `toFields` returns.
    fromFields: (stored: readonly unknown[]) => definition.fromFields([...stored, ...absent]),
    upcasters: {
      ...definition.upcasters,
      ...Object.fromEntries(Array.from({ length: steps }, (_, step) => [firstVersion + step, upcast])),
    },
  };
}
