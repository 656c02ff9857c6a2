import type { UserId } from '../../../../events/ids.ts';
import { unpackPosition } from '../../../../events/position.ts';
import { isRedacted } from '../../../../events/redaction.ts';
import type { NetworkServices } from '../../../model/context.ts';
import { isErasedImage, type Image } from '../../../model/values/image.ts';
import type { profileKinds } from '../subjects.ts';

/**
 * Reads the name, description or picture that a channel got in the commit at `place`. Without `place`, the channel had none. Returns undefined
 * if it has been erased, or if the picture's files are gone.
 */
export async function findFormerProfile(services: NetworkServices, kind: (typeof profileKinds)[number], place: string | undefined) {
  const log = services.evidenceLog;
  const commit = place === undefined ? undefined : await log.commitAt(unpackPosition(log.id, place));
  if (place !== undefined && commit === undefined) throw new Error(`the commit at ${place} cannot be read`);
  const { name, bio = '', avatar = null } = commit?.events.find((event) => event.type === 'ProfileChanged') ?? {};
  if (kind === 'NAME') return name ? { name } : undefined;
  if (kind === 'DESCRIPTION') return bio === '' && commit && isRedacted(commit) ? undefined : { bio };
  return avatar === null || (!isErasedImage(avatar) && (await reclaim(services, avatar))) ? { avatar } : undefined;
}

/** The claim keeps the sweeper from deleting the files. The upload may belong to any former manager. */
async function reclaim({ database, images }: NetworkServices, { id }: Image): Promise<boolean> {
  const [upload] = await database.query<{ owner: UserId }>({ text: 'select owner from starling.uploads where id = $1', values: [id] });
  return upload !== undefined && (await images.uploads.claim(upload.owner, id)) !== undefined;
}
