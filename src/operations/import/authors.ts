import { hash as hashOf } from 'node:crypto';
import type { CommandId } from '../../events/ids.ts';
import type { PostId } from '../../network/model/post-id.ts';
import { parsePostId, timeOfUndatedPosts } from '../../network/model/post-id.ts';
import { seededRandom } from '../../platform/random.ts';
import type { Population } from './population.ts';
import type { Post } from './posts-file.ts';
import { type FileUser, handleOf } from './users.ts';

// Everything about an imported post derives from its text and from how often this text stood in the file before. So the other lines may
// change or move, and importing the file again still finds every post.

export interface AuthoredPost extends Omit<Post, 'key'> {
  readonly author: FileUser;
  readonly fingerprint: Buffer;
}

/** In the order of the file, since the fingerprint of a text counts how often it stood there before. */
export async function* withAuthors(
  batches: AsyncIterable<readonly Post[]>,
  { users, followers }: Population,
  seed: number,
): AsyncGenerator<readonly AuthoredPost[]> {
  const fingerprintOf = createFingerprints();
  const placeOf = createAuthors(followers, seed);
  for await (const posts of batches) {
    yield posts.map(({ author, key, ...post }) => {
      const content = key ?? post.text;
      // Two authors may write the same: then the order of their posts must not matter.
      if (author !== undefined) return { ...post, author, fingerprint: fingerprintOf(`${handleOf(author)}\n${content}`) };
      const fingerprint = fingerprintOf(content);
      return { ...post, author: users[placeOf(fingerprint)]!, fingerprint };
    });
  }
}

/** Draws the author of a text: who has more followers writes more. Users without followers write nothing, unless nobody has any. */
export function createAuthors(followers: Uint32Array, seed: number): (fingerprint: Buffer) => number {
  const upTo = new Float64Array(followers.length);
  let sum = 0;
  for (const [place, count] of followers.entries()) upTo[place] = sum += count;
  return (fingerprint) => {
    const drawn = seededRandom((seed ^ fingerprint.readUInt32LE(0)) >>> 0).float();
    return sum === 0 ? Math.floor(drawn * followers.length) : firstAbove(upTo, drawn * sum);
  };
}

/** Tells lines with the same text apart by counting them. */
export function createFingerprints(): (text: string) => Buffer {
  const seen = new Map<string, number>();
  return (text) => {
    const first = hash('post', '0', text);
    const key = first.toString('latin1', 0, 12);
    const occurrence = seen.get(key) ?? 0;
    seen.set(key, occurrence + 1);
    return occurrence === 0 ? first : hash('post', String(occurrence), text);
  };
}

/** A UUIDv7 whose random bits are a hash. `time`: when it was written, if the file knows it, in milliseconds since the epoch. */
export function importedPostId(author: string, fingerprint: Buffer, time: number = timeOfUndatedPosts): PostId {
  const bytes = Buffer.alloc(16);
  bytes.writeUIntBE(time, 0, 6);
  hash('post-id', author, fingerprint.toString('latin1')).copy(bytes, 6, 0, 10);
  bytes[6] = (bytes[6]! & 0x0f) | 0x70;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  const hex = bytes.toString('hex');
  return parsePostId(`${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`)!;
}

/**
 * Makes ids of commands from handles and ids, which hold no colon. A hash of the log's random name space is part of them: so no user
 * who knows the files can use up these ids before the import does.
 */
export function createCommandIds(namespace: string): (...content: string[]) => CommandId {
  const mark = hash('import', namespace).toString('base64url', 0, 12);
  return (...content) => `import:${mark}:${content.join(':')}` as CommandId;
}

function hash(...parts: string[]): Buffer {
  let content = '';
  // The length before each part: no two lists of parts make the same bytes.
  for (const part of parts) content += `${Buffer.byteLength(part)}:${part}`;
  return hashOf('sha256', content, 'buffer');
}

/** The first place whose value is above `wanted`. The values must be in ascending order. */
function firstAbove(values: Float64Array, wanted: number): number {
  let low = 0;
  let high = values.length - 1;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (values[middle]! > wanted) high = middle;
    else low = middle + 1;
  }
  return low;
}
