// The answers below a post stand depth first, the older before the newer, as the API gives them.

interface Placed {
  readonly id: string;
  readonly parentId: string | null;
}

/** Puts a new answer where a reload shows it: behind the older answers to the same post, and all that hangs below those. */
export function withReply<Line extends Placed>(lines: readonly Line[], reply: Line): readonly Line[] {
  let place = lines.findIndex(({ id }) => id === reply.parentId) + 1;
  if (place === 0 || lines.some(({ id }) => id === reply.id)) return lines;
  const branch = new Set([reply.parentId]);
  while (place < lines.length && branch.has(lines[place]!.parentId)) branch.add(lines[place++]!.id);
  return lines.toSpliced(place, 0, reply);
}

/** Leaves out the lines that say nothing, unless something hangs below them. */
export function withoutIdle<Line extends Placed>(lines: readonly Line[], isIdle: (line: Line, next: Line | undefined) => boolean): Line[] {
  const kept: Line[] = [];
  for (const line of lines.toReversed()) if (kept.at(-1)?.parentId === line.id || !isIdle(line, kept.at(-1))) kept.push(line);
  return kept.toReversed();
}
