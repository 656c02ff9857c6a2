import { type InputFile, pathOf } from '../text/input-file.ts';

/** The parts of one file or folder that an import does not read. */
export interface Ignored {
  readonly path: string;
  readonly kind: 'columns' | 'files';
  readonly names: readonly string[];
}

/** JSON can use data as the names of its fields. */
export const ignoredNamesMax = 500;
const nameLengthMax = 100;

/** Collects what the readers of one import ignore. */
export class IgnoredParts {
  readonly #found = new Map<string, Omit<Ignored, 'names'> & { readonly names: Set<string> }>();

  add(file: InputFile, kind: Ignored['kind'], names: Iterable<string>): void {
    const path = pathOf(file);
    for (const name of names) {
      if (!this.#found.has(path)) this.#found.set(path, { path, kind, names: new Set() });
      const known = this.#found.get(path)!.names;
      // The names are untrusted input.
      if (known.size < ignoredNamesMax) known.add(name.slice(0, nameLengthMax).replaceAll(/[\p{Cc}\p{Bidi_Control}]/gu, ' '));
    }
  }

  /** `hadEffect` names the columns that have excluded a row after all. */
  list(hadEffect: (column: string) => boolean): Ignored[] {
    return [...this.#found.values()]
      .map(({ path, kind, names }) => ({ path, kind, names: [...names].filter((name) => !hadEffect(name)) }))
      .filter(({ names }) => names.length > 0);
  }
}
