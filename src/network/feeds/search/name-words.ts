import { generatedHandlePattern } from '../../../platform/handle.ts';
import { tokenizeForIndex, tokenizeQuery } from '../../../text/search-words.ts';

// Names are found by the beginnings of their words. A generated handle says nothing about its user, so it gets a sign in front, which a
// search has only if it contains the whole handle.

const generated = new RegExp(String.raw`\b${generatedHandlePattern}\b`, 'gi');

/** Splits at underscores too, so that both "june_m" and "moves" match "june_moves". */
export const splitName = (name: string): string[] => split(name, (rest) => tokenizeForIndex(`${rest} ${rest.replaceAll('_', ' ')}`));

export const splitNameQuery = (text: string): string[] => split(text, tokenizeQuery);

function split(text: string, tokenize: (rest: string) => string[]): string[] {
  return [...(text.match(generated) ?? []).map((handle) => `@${handle.toLowerCase()}`), ...tokenize(text.replace(generated, ' '))];
}
