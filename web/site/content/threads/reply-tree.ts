// Replies are ordered depth first, oldest first, as the API returns them.

export interface TreeNode {
  readonly id: string;
  readonly parentId: string | null;
}

/** Inserts a reply where a reload would show it: after its older siblings and their descendants. */
export function withReply<Line extends TreeNode>(lines: readonly Line[], reply: Line): readonly Line[] {
  let index = lines.findIndex(({ id }) => id === reply.parentId) + 1;
  if (index === 0 || lines.some(({ id }) => id === reply.id)) return lines;
  const branch = new Set([reply.parentId]);
  while (index < lines.length && branch.has(lines[index]!.parentId)) branch.add(lines[index++]!.id);
  return lines.toSpliced(index, 0, reply);
}

/** Removes redundant placeholders, unless they have replies. */
export function withoutRedundant<Line extends TreeNode>(
  lines: readonly Line[],
  isRedundant: (line: Line, next: Line | undefined) => boolean,
): Line[] {
  const kept: Line[] = [];
  for (const line of lines.toReversed()) if (kept.at(-1)?.parentId === line.id || !isRedundant(line, kept.at(-1))) kept.push(line);
  return kept.toReversed();
}

/** Splits a post's descendants into its direct replies, each followed by its own descendants. */
export function branchesOf<Line extends TreeNode>(below: readonly Line[]): [Line, ...Line[]][] {
  const branches: [Line, ...Line[]][] = [];
  for (const line of below) {
    if (line.parentId === below[0]!.parentId) branches.push([line]);
    else branches.at(-1)!.push(line);
  }
  return branches;
}

/** Adds the ids that `shown` lacks, each after the id that precedes it in `read`. */
export function withMissing(shown: readonly string[], read: readonly string[]): string[] {
  const ids = [...shown];
  for (const [index, id] of read.entries()) if (!ids.includes(id)) ids.splice(ids.indexOf(read[index - 1]!) + 1, 0, id);
  return ids;
}
