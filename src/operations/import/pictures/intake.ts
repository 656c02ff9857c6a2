import { copyFile, writeFile } from 'node:fs/promises';
import type { UserId } from '../../../events/ids.ts';
import { createMetrics } from '../../../platform/metrics.ts';
import { live } from '../../../network/model/live-schema.ts';
import type { Caption, Image, Purpose } from '../../../network/model/image.ts';
import { type UploadSource, startImages } from '../../../network/instance/media/images.ts';
import type { PostId } from '../../../network/model/post-id.ts';
import type { Node } from '../../../node/node.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import type { InputFile } from '../text/input-file.ts';

/** What an import needs of a node for pictures. */
export interface Intake {
  /** Those of these posts that were ever written, and whether with pictures. */
  findWritten(ids: readonly PostId[]): Promise<readonly { readonly id: PostId; readonly hasPictures: boolean }[]>;
  /** Keeps nothing. @throws {MediaRefused} */
  check(file: InputFile): Promise<void>;
  /** Ready for a command. @throws {MediaRefused} @throws {MediaStoreUnavailable} */
  take(owner: UserId, file: InputFile, caption: Caption, purpose?: Purpose): Promise<Image>;
  close(): Promise<void>;
}

/** Undefined where the node has no place for pictures. It has a decoder process of its own, so that uploads do not wait for it. */
export async function openIntake(node: Node): Promise<Intake | undefined> {
  const { media } = node;
  if (media === undefined || node.readSide === undefined) return undefined;
  const { database } = node.readSide;
  // The node's metrics tell of its gateway's decoder.
  const pictures = await startImages({ ...node, database, metrics: createMetrics() }, { media }, {});
  return {
    findWritten: (ids) =>
      database.query({
        text: `select post_id as id, exists (select from ${live}.picture_uses where shown_by = post_id) as "hasPictures"
          from ${live}.entries where post_id = any($1::uuid[]) and not reposted`,
        values: [plainArray(ids)],
      }),
    check: (file) => pictures.check(senderOf(file, {})),
    async take(owner, file, caption, purpose) {
      const picture = await pictures.uploadAsOperator(owner, senderOf(file, caption, purpose));
      await pictures.uploads.claim(owner, picture.id);
      return picture;
    },
    close: () => pictures.close(),
  };
}

function senderOf(file: InputFile, caption: Caption, purpose: Purpose = 'post'): UploadSource {
  return {
    async send(to) {
      await (typeof file === 'string' ? copyFile(file, to) : writeFile(to, file.read()));
      return { purpose, ...caption };
    },
  };
}
