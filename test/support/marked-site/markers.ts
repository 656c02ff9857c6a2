import { findMarkers, markerFor } from '../find-markers.ts';

/** What an erasure must do with a marker. */
export type Fate = 'erased' | 'kept';

/** The words that a test has planted. Results use their labels, so that a failure names the field. */
export class Markers {
  readonly #byWord = new Map<string, { readonly label: string; readonly fate: Fate }>();

  /** Pass `word` for a value that the server has generated, such as a hash. */
  add(fate: Fate, label: string, word: string = markerFor(label)): string {
    this.#byWord.set(word, { label, fate });
    return word;
  }

  words(fate: Fate): string[] {
    return [...this.#byWord].filter(([, marker]) => marker.fate === fate).map(([word]) => word);
  }

  /** Returns the erased markers that the files still contain, and the markers of each fate that they lack. */
  async search(paths: readonly string[]): Promise<{ leaked: Record<string, string[]>; missing: Record<Fate, string[]> }> {
    const found = await findMarkers(paths, [...this.#byWord.keys()]);
    const leaked: Record<string, string[]> = {};
    const missing: Record<Fate, string[]> = { erased: [], kept: [] };
    for (const [word, { label, fate }] of this.#byWord) {
      if (found[word] === undefined) missing[fate].push(label);
      else if (fate === 'erased') leaked[label] = found[word];
    }
    return { leaked, missing };
  }
}
