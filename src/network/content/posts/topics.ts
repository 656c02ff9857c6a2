import { limits } from '../../../config/limits.ts';
import type { Credentials } from '../../../gateway/sessions/credentials.ts';
import { apiError, badUserInput } from '../../../gateway/errors.ts';
import { parseTopic } from '../../../text/tags.ts';

/**
 * Returns the topics without duplicates. Passes null and undefined through, and turns an empty list into null.
 * @throws FORBIDDEN, BAD_USER_INPUT
 */
export function parseTopics(
  { hasServerKey }: Pick<Credentials, 'hasServerKey'>,
  input: readonly string[] | null | undefined,
): readonly string[] | null | undefined {
  if (input === undefined) return undefined;
  if (!hasServerKey)
    throw apiError('FORBIDDEN', 'Writing "topics" requires a server key. Send this request from your server, or omit "topics".');
  if (input === null || input.length === 0) return null;
  if (areValidTopics(input)) return [...new Set(input)];
  throw badUserInput(
    `"topics" can have at most ${limits.topicsMax} entries such as "book:9780141439518": a prefix of lowercase letters, digits, "_" and "-", a colon, and an id without spaces or commas, in at most ${limits.topicBytesMax} bytes.`,
  );
}

export const areValidTopics = (topics: readonly string[]): boolean => topics.length <= limits.topicsMax && topics.every(parseTopic);
