import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { findUserId } from '../../../model/lookups.ts';
import { requireOperator } from '../../../model/operators.ts';

export interface StorageUse {
  readonly bytes: number;
  readonly bytesMax: number | null;
}

/**
 * Returns the viewer's use, or that of the user with `handle`. Returns null if there is no such active user.
 * @throws UNAUTHENTICATED
 * @throws FORBIDDEN
 */
export async function getStorageUse(context: Context, handle: string | undefined): Promise<StorageUse | null> {
  if (handle !== undefined) requireOperator(context);
  const owner = handle === undefined ? viewerOf(context) : await findUserId(handle, context);
  const { quota } = context.services.images;
  return owner ? { bytes: await quota.usedBy(owner), bytesMax: quota.bytesMax } : null;
}
