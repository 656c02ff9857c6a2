import type { Feed, FeedPeriod } from '../../../../bin/extension.d.ts';
import { limits } from '../../../config/limits.ts';
import { isRecord } from '../../../platform/json.ts';
import { parseTag } from '../../../text/tags.ts';
import { parseChannelId } from '../../model/values/channel.ts';
import { unknownProperties, type Problems } from './problems.ts';

const properties = ['sources', 'period', 'postsPerAuthor', 'load', 'score'] satisfies (keyof Feed)[];
const periods: readonly unknown[] = ['DAY', 'WEEK', 'MONTH'] satisfies FeedPeriod[];

export function* findFeedProblems(feeds: unknown): Problems {
  if (!isRecord(feeds)) return yield 'feeds must be an object with a property for each feed';
  for (const [name, feed] of Object.entries(feeds)) {
    const path = `feeds.${name}`;
    if (!/^[a-z][a-z\d-]*$/.test(name))
      yield `the name of ${path} must start with a letter and consist of lowercase letters, digits and hyphens`;
    if (!isRecord(feed)) return yield `${path} must be an object with "sources" and "score"`;
    yield* unknownProperties(feed, properties, `${path}.`);
    const { sources, period, postsPerAuthor = 1, load, score } = feed;
    if (!Array.isArray(sources) || sources.length === 0 || sources.length > limits.feedSourcesMax)
      return yield `${path}.sources must be a list of 1 to ${limits.feedSourcesMax} sources, such as ["home", "popular"]`;
    for (const [index, source] of sources.entries())
      if (!isSource(source))
        yield `${path}.sources[${index}] must be "home", "liked", "popular", { channel: ID }, { tag: HASHTAG_OR_TOPIC } or { user: HANDLE_OR_ID }`;
    if (period !== undefined && !periods.includes(period)) yield `${path}.period must be "DAY", "WEEK" or "MONTH"`;
    if (!Number.isInteger(postsPerAuthor) || (postsPerAuthor as number) < 1) yield `${path}.postsPerAuthor must be a positive integer`;
    if (load !== undefined && typeof load !== 'function') yield `${path}.load must be a function`;
    if (typeof score !== 'function') yield `${path}.score must be a function`;
  }
}

function isSource(source: unknown): boolean {
  if (!isRecord(source)) return source === 'home' || source === 'liked' || source === 'popular';
  const [[kind, value] = [], ...others] = Object.entries(source);
  if (typeof value !== 'string' || others.length > 0) return false;
  return (
    kind === 'user' || (kind === 'tag' && parseTag(value) !== undefined) || (kind === 'channel' && parseChannelId(value) !== undefined)
  );
}
