import { formatMark } from './names.ts';
import type { Segment } from './segments.ts';

/** A segment, and the best way to go on from it. */
interface Route {
  readonly segment: Segment;
  readonly next: Route | undefined;
  readonly end: number;
}

/** Returns the linked segments that lead furthest from commit number `commit`. The first one may begin before it. */
export function findChain(segments: readonly Segment[], commit: number): Segment[] {
  const [chain = []] = findChains(segments, commit);
  return (chain[0]?.after.commit ?? Infinity) <= commit ? chain : [];
}

/** Like `findChain`, but goes on with another chain wherever one ends, even after a gap. */
export function findChains(segments: readonly Segment[], commit: number): Segment[][] {
  const chains: Segment[][] = [];
  const routes = findRoutes(segments);
  while (routes.length > 0) {
    commit = Math.max(commit, routes.at(-1)!.segment.after.commit);
    let best: Route | undefined;
    while (routes.length > 0 && routes.at(-1)!.segment.after.commit <= commit) {
      const route = routes.pop()!;
      if (route.segment.last.commit > commit) best = betterOf(best, route);
    }
    if (best === undefined) continue;
    const chain: Segment[] = [];
    for (let route: Route | undefined = best; route; route = route.next) chain.push(route.segment);
    chains.push(chain);
    commit = best.end;
  }
  return chains;
}

/** The route that begins last comes first. */
function findRoutes(segments: readonly Segment[]): Route[] {
  const bestAfter = new Map<string, Route>();
  return segments
    .toSorted((a, b) => b.after.commit - a.after.commit)
    .map((segment) => {
      const next = bestAfter.get(formatMark(segment.last));
      const route = { segment, next, end: next?.end ?? segment.last.commit };
      const start = formatMark(segment.after);
      bestAfter.set(start, betterOf(bestAfter.get(start), route));
      return route;
    });
}

/** Prefers a merged segment to its parts. */
function betterOf(one: Route | undefined, other: Route): Route {
  return one && (one.end - other.end || one.segment.last.commit - other.segment.last.commit) >= 0 ? one : other;
}
