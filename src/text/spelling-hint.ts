/** Returns `; did you mean …?` if a known name is within an edit distance of two, and otherwise an empty string. */
export function hint(name: string, known: readonly string[], prefix = ''): string {
  const near = nearest(name, known);
  return near === undefined ? '' : `; did you mean ${prefix}${near}?`;
}

/** Names are compared after applying `normalize`. */
export function nearest(name: string, known: readonly string[], normalize = (text: string) => text): string | undefined {
  const target = normalize(name);
  const near = known
    .map((candidate) => ({ candidate, distance: editDistance(target, normalize(candidate)) }))
    .sort((a, b) => a.distance - b.distance)[0];
  return near && near.distance <= 2 && near.distance < target.length ? near.candidate : undefined;
}

/** The Levenshtein distance. */
function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) next[j] = Math.min(row[j]! + 1, next[j - 1]! + 1, row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1));
    row = next;
  }
  return row[b.length]!;
}
