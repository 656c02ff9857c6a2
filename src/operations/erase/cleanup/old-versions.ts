import { nameOfStore } from '../../../config/addresses/media-store.ts';
import { MediaStoreUnavailable } from '../../../media/store/media-store.ts';
import { openS3Store } from '../../../media/store/s3-store.ts';
import { imageIdOf } from '../../../network/instance/media/expected-files.ts';
import { isLastingUse } from '../../../network/instance/media/uploads.ts';
import { live } from '../../../network/model/sql/live-schema.ts';
import type { Node } from '../../../node/node.ts';
import type { OperationContext } from '../../runtime/context.ts';
import { OperationFailed } from '../../runtime/operation-failed.ts';
import { requireReadSide } from '../../runtime/operation.ts';

/**
 * Erases what a bucket with versioning keeps of all images that were ever deleted. It spares images that are in use, because an old
 * version may be the only copy of a file that someone deleted by mistake.
 * @throws {OperationFailed}
 */
export async function eraseOldVersions(node: Node, operation: OperationContext): Promise<void> {
  const { media, clock } = node;
  if (media === undefined || 'folder' in media) return;
  const { database } = requireReadSide(node);
  const text = `select from starling.uploads where id = $1 and state <> 'going'
    union all select from ${live}.picture_uses uses where id = $1 and ${isLastingUse('uses')}`;
  const isUnused = async (key: string) => (await database.query({ text, values: [imageIdOf(key)] })).length === 0;
  try {
    await openS3Store(media, clock, operation).eraseOldVersions!(isUnused);
  } catch (cause) {
    if (!(cause instanceof MediaStoreUnavailable)) throw cause;
    const message = `the erasure is not complete, because deleted images may remain in ${nameOfStore(media)}: ${cause.message}. Then run the erasure again`;
    throw new OperationFailed(cause.code, message, { cause });
  }
}
