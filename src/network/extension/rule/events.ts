import { defineEvent, isId } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';

/** Holds nothing but changes of the required extension, so its last event is the current requirement. */
export const extensionStream = 'extension' as StreamName;

/** `name` is the extension whose rule every post must pass, or null for none. */
export type RequiredExtensionChanged = { readonly type: 'RequiredExtensionChanged'; readonly name: string | null };

export const extensionEvents = {
  RequiredExtensionChanged: defineEvent<RequiredExtensionChanged, [string | null]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ name }) => [name],
    fits: ([name, ...rest]) => (name === null || isId(name)) && rest.length === 0,
    fromFields: ([name]) => ({ type: 'RequiredExtensionChanged', name }),
  }),
};
