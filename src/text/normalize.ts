type Form = 'NFC' | 'NFD' | 'NFKC' | 'NFKD';

/** The half-width voicing marks of Japanese are letters, but decompose to combining marks. */
export const combiningMark = String.raw`[\p{M}\uff9e\uff9f]`;
const longRunOfMarks = new RegExp(`${combiningMark}{64,}`, 'gu');

/**
 * Returns the same as `text.normalize(form)`, which must not be called on users' text: it orders combining marks with an insertion sort, and
 * so takes quadratic time in a long run of them. It is fast if they are already in order.
 */
export function normalize(text: string, form: Form): string {
  const decomposed = form.includes('K') ? 'NFKD' : 'NFD';
  return text
    .replace(longRunOfMarks, (run) => inCanonicalOrder([...run].flatMap((mark) => [...mark.normalize(decomposed)])))
    .normalize(form);
}

/** Sorts the marks by their combining class. A mark of class 0 stays in place, and no other mark passes it. */
function inCanonicalOrder(marks: readonly string[]): string {
  const ranks = rankByClass(new Set(marks));
  const groups: string[][] = [[]];
  for (const mark of marks) {
    if (ranks.has(mark)) groups.at(-1)!.push(mark);
    else groups.push([mark], []);
  }
  return groups.map((group) => group.toSorted((a, b) => ranks.get(a)! - ranks.get(b)!).join('')).join('');
}

/** JavaScript does not expose the classes, but normalizing two marks shows which has the higher one. The result omits class 0. */
function rankByClass(marks: ReadonlySet<string>): Map<string, number> {
  const [lowest, highest] = ['\u0334', '\u0345'];
  const sorted = [...marks]
    .filter((mark) => isHigher(mark, lowest) || isHigher(highest, mark))
    .toSorted((a, b) => Number(isHigher(a, b)) - Number(isHigher(b, a)));
  let rank = 0;
  return new Map(sorted.map((mark, at) => [mark, at > 0 && isHigher(mark, sorted[at - 1]!) ? ++rank : rank]));
}

const isHigher = (first: string, second: string): boolean => (first + second).normalize('NFD') !== first + second;
