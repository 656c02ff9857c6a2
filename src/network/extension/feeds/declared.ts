import type { Feed as DeclaredFeed } from '../../../../bin/extension.d.ts';
import type { Clock } from '../../../platform/clock.ts';
import { describeCandidates } from '../../feeds/ranked/candidates/describe.ts';
import type { Feed } from '../../feeds/ranked/feed.ts';
import { callExtension } from '../context/call.ts';
import { createReadContext } from '../context/read-context.ts';
import { ExtensionRequest } from '../context/request.ts';
import type { LoadedExtension } from '../module/load.ts';
import { Scorer } from './scorer.ts';

/** The feeds of an extension, by name. */
export function createExtensionFeeds(extension: LoadedExtension, clock: Clock): ReadonlyMap<string, Feed> {
  return new Map(Object.entries(extension.feeds ?? {}).map(([name, feed]) => [name, toFeed(extension, `feeds.${name}`, feed, clock)]));
}

function toFeed(extension: LoadedExtension, path: string, declared: DeclaredFeed, clock: Clock): Feed {
  const scorer = new Scorer(clock);
  return {
    sources: declared.sources,
    period: declared.period,
    postsPerAuthor: declared.postsPerAuthor,
    readsData: true,
    async score(context, candidates) {
      if (candidates.length === 0) return [];
      const request = new ExtensionRequest(extension, context, 'query');
      const posts = await describeCandidates(context, candidates);
      // `load` gets its own array, because sorting it would mix up the scores.
      const loaded: unknown = await callExtension(request, `${path}.load`, async (guard) =>
        declared.load?.([...posts], createReadContext(request, guard)),
      );
      return callExtension(request, `${path}.score`, () => scorer.scoreAll(posts, (post) => declared.score(post, loaded)));
    },
  };
}
