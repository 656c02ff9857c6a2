import { LRUCache } from 'lru-cache';
import { MediaError } from '../../../media/image.ts';
import { drawBird } from '../../../media/plumage.ts';
import { scaledToMemory } from '../../../platform/machine-memory.ts';
import { Semaphore } from '../../../platform/semaphore.ts';
import { crops } from '../../model/values/image.ts';

/** Enough for the avatars of about 400 users. */
const cacheBytesMax = 8 * 2 ** 20;
/** Enough for several apps that each show a new page of users. */
const waitingMax = 200;

/**
 * Returns a function that draws the website's generated avatar as a PNG, because most apps cannot show SVG. Anyone can request any seed, so
 * avatars take only one place in the queue that they share with uploads. The function throws `MediaError`.
 */
export function createAvatarDrawer(draw: (svg: string) => Promise<Buffer>): (seed: number) => Promise<Buffer> {
  const turns = new Semaphore(1);
  const cache = new LRUCache<number, Buffer>({ maxSize: scaledToMemory(cacheBytesMax), sizeCalculation: (png) => png.length });
  const { width, height } = crops.avatar;

  async function drawOnce(seed: number): Promise<Buffer> {
    const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 40 40">${drawBird(seed)}</svg>`;
    const png = cache.get(seed) ?? (await draw(svg));
    cache.set(seed, png);
    return png;
  }

  return async (seed) => {
    const cached = cache.get(seed);
    if (cached) return cached;
    if (turns.size >= waitingMax) throw new MediaError('media-unavailable');
    return turns.run(() => drawOnce(seed));
  };
}
