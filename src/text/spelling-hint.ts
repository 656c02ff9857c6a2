/** `; did you mean …?` where a known name is at most two typing errors away. */
export function hint(name: string, known: readonly string[], prefix = ''): string {
  const near = nearest(name, known);
  return near === undefined ? '' : `; did you mean ${prefix}${near}?`;
}

/** `form`: what is compared of a name. */
export function nearest(name: string, known: readonly string[], form = (text: string) => text): string | undefined {
  const wanted = form(name);
  const near = known
    .map((candidate) => ({ candidate, distance: editDistance(wanted, form(candidate)) }))
    .sort((a, b) => a.distance - b.distance)[0];
  return near && near.distance <= 2 && near.distance < wanted.length ? near.candidate : undefined;
}

/** Levenshtein's distance: insertions, deletions and replacements that turn one word into the other. */
function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) next[j] = Math.min(row[j]! + 1, next[j - 1]! + 1, row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1));
    row = next;
  }
  return row[b.length]!;
}
