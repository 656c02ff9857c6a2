import { limits } from '../../config/limits.ts';
import { badUserInput } from '../../gateway/errors.ts';
import type { EventsInput } from '../../network/integration/event-feed/service.ts';

export type QueryString = Readonly<Record<string, string | string[]>>;

interface Accepted {
  readonly names: readonly string[];
  readonly limitMax: number;
}

export const eventParameters: Accepted = { names: ['after', 'types', 'user', 'limit', 'wait'], limitMax: limits.feedPageSizeMax };
export const notificationParameters: Accepted = {
  names: ['after', 'limit', 'wait', 'includeChannels', 'includeModeration', 'groupThreads'],
  limitMax: limits.notificationFeedPageSizeMax,
};

/** @throws BAD_USER_INPUT for an unknown parameter too, because ignoring a mistyped `after` would return the whole log again. */
export function parseParameters(
  query: QueryString,
  { names, limitMax }: Accepted,
): EventsInput & {
  readonly limit: number;
  readonly waitMs: number;
  readonly includeChannels: boolean;
  readonly includeModeration: boolean;
  readonly groupThreads: boolean;
} {
  for (const [name, value] of Object.entries(query)) {
    if (!names.includes(name)) throw badUserInput(`Unknown parameter "${name.slice(0, 50)}". The parameters are ${names.join(', ')}.`);
    if (Array.isArray(value))
      throw badUserInput(`Specify "${name}" only once.${name === 'types' ? ' Separate the types with commas.' : ''}`);
  }
  const { after, types, user, limit, wait, includeChannels, includeModeration, groupThreads } = query as Readonly<Record<string, string>>;
  return {
    after,
    includeChannels: parseFlag('includeChannels', includeChannels ?? 'true'),
    includeModeration: parseFlag('includeModeration', includeModeration ?? 'true'),
    groupThreads: parseFlag('groupThreads', groupThreads ?? 'false'),
    types: types?.split(',').map((type) => type.trim()),
    user,
    limit: limit === undefined ? limits.feedPageSizeDefault : parseCount('limit', limit, 'events', 1, limitMax),
    waitMs: wait === undefined ? 0 : parseCount('wait', wait, 'seconds', 0, limits.feedWaitSecondsMax) * 1_000,
  };
}

function parseFlag(name: string, text: string): boolean {
  if (text !== 'true' && text !== 'false') throw badUserInput(`"${name}" must be true or false.`);
  return text === 'true';
}

function parseCount(name: string, text: string, unit: string, min: number, max: number): number {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw badUserInput(`"${name}" must be a whole number of ${unit} from ${min} to ${max}.`);
}
