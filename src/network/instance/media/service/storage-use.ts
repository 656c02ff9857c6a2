import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';

export interface StorageUse {
  readonly bytes: number;
  readonly bytesMax: number | null;
}

/**
 * Nobody else can read a user's total, because it would show when they send files in direct messages.
 * @throws UNAUTHENTICATED
 */
export async function getStorageUse(context: Context): Promise<StorageUse> {
  const { quota } = context.services.images;
  return { bytes: await quota.usedBy(viewerOf(context)), bytesMax: quota.bytesMax };
}
