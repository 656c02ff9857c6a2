/** Something in the files that was not imported. */
export interface Skipped {
  /** A plural description, such as "posts that are too long". It is also the `reason` in the report file, so do not reword it. */
  readonly what: string;
  readonly count: number;
  /** The URL, id or name of a single item. */
  readonly item?: string;
}

export const tooLongReason = 'posts that are too long';

export type OnSkipped = (skipped: Skipped) => void;

export function skippedItem(what: string, item: string): Skipped {
  return { what, count: 1, item };
}

/** A table can have millions of skipped rows, so only this many of each reason are listed. */
const listedRowsMax = 100_000;

/** Collects the skipped rows of tables. */
export function createSkippedRows(): { readonly add: OnSkipped; list(): Skipped[] } {
  const listed: Skipped[] = [];
  const counts = new Map<string, number>();
  return {
    add(row) {
      counts.set(row.what, (counts.get(row.what) ?? 0) + 1);
      if (counts.get(row.what)! <= listedRowsMax) listed.push(row);
    },
    list: () => [...listed, ...[...counts].map(([what, count]) => ({ what, count: count - listedRowsMax }))],
  };
}

/** One entry for each reason. */
export function sumByReason(leftOut: readonly Skipped[]): Skipped[] {
  const counts = new Map<string, number>();
  for (const { what, count } of leftOut) if (count > 0) counts.set(what, (counts.get(what) ?? 0) + count);
  return [...counts].map(([what, count]) => ({ what, count }));
}

const examplesMax = 3;
const exampleLengthMax = 200;

/** Returns the first items for each reason. They are untrusted input, so control characters are removed. */
export function examplesByReason(leftOut: readonly Skipped[]): Record<string, string[]> {
  const examples: Record<string, string[]> = {};
  for (const { what, item } of leftOut) {
    if (item === undefined || (examples[what] ??= []).length >= examplesMax) continue;
    const example = item.slice(0, exampleLengthMax).replaceAll(/[\p{Cc}\p{Bidi_Control}]/gu, ' ');
    if (!examples[what].includes(example)) examples[what].push(example);
  }
  return examples;
}
