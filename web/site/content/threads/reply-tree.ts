// Replies are ordered depth first, oldest first, as the API returns them.

interface TreeNode {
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
