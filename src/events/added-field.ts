import type { EventDefinition } from './event-types.ts';
import type { Fields } from './fields.ts';

type Declared = Pick<EventDefinition<never, readonly unknown[]>, 'version' | 'generation' | 'toFields' | 'upcasters'> & {
  fromFields(stored: readonly unknown[]): unknown;
  readonly fields: Fields;
};

/**
 * Completes the definition of an event whose latest version appended `count` optional fields. An event without them is still written as the
 * previous version, which nodes of `previousGeneration` can read.
 */
export function withAddedField<Definition extends Declared>(previousGeneration: number, definition: Definition, count = 1): Definition {
  const { version, generation, fields } = definition;
  const added = Object.keys(fields).slice(-count);
  const absent = added.map(() => null);
  const usesField = (event: Readonly<Record<string, unknown>>) => added.some((name) => event[name] !== undefined);
  return {
    ...definition,
    oldest: (event: never) => (usesField(event) ? { version, generation } : { version: version - 1, generation: previousGeneration }),
    toFields: (event: never) => definition.toFields(event).slice(0, usesField(event) ? undefined : -count),
    // It must also accept what `toFields` returns.
    fromFields: (stored: readonly unknown[]) => definition.fromFields([...stored, ...absent]),
    upcasters: { ...definition.upcasters, [version - 1]: (stored: readonly unknown[]) => [...stored, ...absent] },
  };
}
