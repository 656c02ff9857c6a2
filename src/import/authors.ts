import { hash as hashOf } from 'node:crypto';
import type { CommandId } from '../events/ids.ts';
import { parsePostId, undatedPostTime, type PostId } from '../network/model/values/post-id.ts';
import { seededRandom } from '../platform/random.ts';
import type { UserIndex } from './user-index.ts';
import type { Post } from './posts-file.ts';
import { type FileUser, handleOf } from './users.ts';

// The id of an imported post, and its author if that is random, derive from its text and the number of earlier occurrences of that text. A
// repeated import therefore recognizes every post, even if other lines have changed or moved.

export interface AuthoredPost extends Omit<Post, 'key'> {
  readonly author: FileUser;
  /** See `Names.keyOf`. */
  readonly authorKey: string;
  readonly fingerprint: Buffer;
}

/** Assigns authors and fingerprints. The batches must be in file order, because a fingerprint counts earlier occurrences of its text. */
export async function* withAuthors(
  batches: AsyncIterable<readonly Post[]>,
  { users, followers }: Pick<UserIndex, 'users' | 'followers'>,
  seed: number,
  keyOf: (user: FileUser) => string = handleOf,
): AsyncGenerator<readonly AuthoredPost[]> {
  const fingerprintOf = createFingerprinter();
  const pickAuthor = createAuthorPicker(followers, seed);
  for await (const posts of batches) {
    yield posts.map(({ author, key, ...post }) => {
      const content = key ?? post.text;
      // Include the author, so that the order of identical posts by different authors does not matter.
      if (author !== undefined)
        return { ...post, author, authorKey: keyOf(author), fingerprint: fingerprintOf(`${keyOf(author)}\n${content}`) };
      const fingerprint = fingerprintOf(content);
      const drawn = users[pickAuthor(fingerprint)]!;
      return { ...post, author: drawn, authorKey: keyOf(drawn), fingerprint };
    });
  }
}

/** Picks a random author for a text, weighted by follower count. If no user has followers, the choice is uniform. */
export function createAuthorPicker(followers: Uint32Array, seed: number): (fingerprint: Buffer) => number {
  const cumulative = new Float64Array(followers.length);
  let sum = 0;
  for (const [index, count] of followers.entries()) cumulative[index] = sum += count;
  return (fingerprint) => {
    const drawn = seededRandom((seed ^ fingerprint.readUInt32LE(0)) >>> 0).float();
    return sum === 0 ? Math.floor(drawn * followers.length) : firstAbove(cumulative, drawn * sum);
  };
}

/** Distinguishes identical texts by their occurrence number. */
export function createFingerprinter(): (text: string) => Buffer {
  const seen = new Map<string, number>();
  return (text) => {
    const first = hash('post', '0', text);
    const key = first.toString('latin1', 0, 12);
    const occurrence = seen.get(key) ?? 0;
    seen.set(key, occurrence + 1);
    return occurrence === 0 ? first : hash('post', String(occurrence), text);
  };
}

/** Returns a UUIDv7 whose random bits are a hash. `time` is the post's original timestamp in milliseconds, if the file has one. */
export function importedPostId(author: string, fingerprint: Buffer, time?: number): PostId {
  const bytes = Buffer.alloc(16);
  // One real date is also the mark of an undated post, so it moves by a millisecond.
  bytes.writeUIntBE(time === undatedPostTime ? time + 1 : (time ?? undatedPostTime), 0, 6);
  hash('post-id', author, fingerprint.toString('latin1')).copy(bytes, 6, 0, 10);
  bytes[6] = (bytes[6]! & 0x0f) | 0x70;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  const hex = bytes.toString('hex');
  return parsePostId(`${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`)!;
}

/**
 * Builds command ids from handles and ids, which contain no colon. Each includes a hash of the log's random namespace, so a user who knows
 * the files cannot use these ids before the import does.
 */
export function createCommandIds(namespace: string): (...content: string[]) => CommandId {
  const salt = hash('import', namespace).toString('base64url', 0, 12);
  return (...content) => `import:${salt}:${content.join(':')}` as CommandId;
}

export const isImportCommandId = (id: CommandId): boolean => id.startsWith('import:');

function hash(...parts: string[]): Buffer {
  let content = '';
  // Length prefixes make the encoding unambiguous.
  for (const part of parts) content += `${Buffer.byteLength(part)}:${part}`;
  return hashOf('sha256', content, 'buffer');
}

/** Binary search for the first index whose value exceeds `target`. */
function firstAbove(values: Float64Array, target: number): number {
  let low = 0;
  let high = values.length - 1;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (values[middle]! > target) high = middle;
    else low = middle + 1;
  }
  return low;
}
