import { createPost, expected, homeTimeline } from './documents.ts';
import { runLoad } from './load.ts';

export interface ArrivalPlan {
  readonly port: number;
  readonly connections: number;
  readonly author: string;
  readonly followers: readonly string[];
  /** Nobody has posted it before. */
  readonly text: string;
}

const withinMs = 60_000;

/**
 * One post, and then the home page of every follower, each read until the post stands on it. Returns the milliseconds from the beginning of the post to the
 * end of the last page. Tokens stand for the author and the followers.
 */
export async function runArrival({ author, followers, text, ...where }: ArrivalPlan): Promise<number> {
  const startedAt = performance.now();
  const post = { ...where, connections: 1, tokens: [author], bodies: [createPost(text)], expect: expected.mutation };
  const pages = { ...where, tokens: followers, bodies: [homeTimeline], expect: JSON.stringify(text), again: true };
  for (const plan of [
    { ...post, requestsMax: 1 },
    { ...pages, requestsMax: followers.length },
  ]) {
    const { answered, firstFailure } = await runLoad({ ...plan, forMs: withinMs });
    if (answered < plan.requestsMax) throw new Error(`a post did not arrive everywhere in a minute: ${firstFailure ?? ''}`);
  }
  return performance.now() - startedAt;
}
