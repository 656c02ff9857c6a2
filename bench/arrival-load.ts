import { createPost, expected, homeTimeline } from './documents.ts';
import { runLoad } from './load.ts';

export interface ArrivalPlan {
  readonly port: number;
  readonly connections: number;
  readonly author: string;
  readonly followers: readonly string[];
  /** Must be unique. */
  readonly text: string;
}

const withinMs = 60_000;

/**
 * Creates a post, and then polls each follower's home timeline until the post appears. Returns the total time in milliseconds. `author` and
 * `followers` are session tokens.
 */
export async function runArrival({ author, followers, text, ...where }: ArrivalPlan): Promise<number> {
  const startedAt = performance.now();
  const post = { ...where, connections: 1, tokens: [author], bodies: [createPost(text)], expect: expected.mutation };
  const pages = { ...where, tokens: followers, bodies: [homeTimeline], expect: JSON.stringify(text), pollUntilExpected: true };
  for (const plan of [
    { ...post, requestsMax: 1 },
    { ...pages, requestsMax: followers.length },
  ]) {
    const { succeeded, firstFailure } = await runLoad({ ...plan, forMs: withinMs });
    if (succeeded < plan.requestsMax) throw new Error(`a post did not reach all followers within a minute: ${firstFailure ?? ''}`);
  }
  return performance.now() - startedAt;
}
