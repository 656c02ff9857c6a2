import type { DomainEvent, EventType } from '../../../src/events/event-types.ts';
import type { UserId } from '../../../src/events/ids.ts';
import type { UserState } from '../../../src/network/commands.ts';
import type { Image } from '../../../src/network/model/values/image.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { postIdOf } from '../projections/writer.ts';

export type Past<Type extends EventType> = Extract<DomainEvent, { type: Type }> & { readonly owner: UserId | undefined };

/** What a generator knows when it makes up a user's next command. */
export type Turn = Choices & {
  readonly state: UserState;
  readonly time: number;
  /** Another user, who may be suspended or deleted. */
  readonly otherId: UserId;
  /** Everyone's events of these types, oldest first. */
  all<Type extends EventType>(...types: Type[]): Past<Type>[];
  /** A recent event of anyone. Its subject may have been deleted since, as when two requests race. */
  any<Type extends EventType>(type: Type): Past<Type> | undefined;
  /** Like `any`, for the user's own events. */
  own<Type extends EventType>(type: Type): Past<Type> | undefined;
};

export type Choices = ReturnType<typeof createChoices>;

/** Skips hashes, which can look like a marker by chance. */
export const markersIn = (value: unknown): string[] =>
  JSON.stringify(value, (name, inner: unknown) => (/^(fingerprint|digest|uri_?hash)$/i.test(name) ? undefined : inner))
    .toLowerCase()
    .match(/zq\d+x/g) ?? [];

export function createChoices(seed: number) {
  const random = seededRandom(seed);
  let count = 0;
  const below = (limit: number): number => Math.floor(random.float() * limit);
  /** A unique word, which is also a valid handle and hashtag. Every personal field gets one. */
  const marker = (): string => `zq${++count}x`;
  return {
    below,
    marker,
    oneIn: (odds: number): boolean => below(odds) === 0,
    pick: <Item>(items: readonly Item[]): Item | undefined => items[below(items.length)],
    id: (): string => postIdOf(++count),
    numericId: (): string => `1${String(++count).padStart(17, '0')}`,
    digest: (text = String(++count)): string => text.padEnd(43, '-'),
    image: (): Image => ({
      id: String(++count).padStart(32, '0'),
      width: 4,
      height: 3,
      animated: false,
      blurhash: marker(),
      description: marker(),
    }),
  };
}
