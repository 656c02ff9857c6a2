import DataLoader from 'dataloader';
import type { NetworkServices } from '../../../model/context.ts';
import { isImageId, isRemoteImage } from '../../../model/values/image.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { evidenceSigningInput, memberSigningInput, redraftSigningInput, removalSigningInput } from '../urls.ts';

/** Returns how the response may be cached, or undefined if the URL does not give access to the image. */
export type AuthorizeDownload = (imageId: string, signature: unknown) => Promise<'public' | 'private' | undefined>;

/** Downloads have no session: an image is either public or needs a signed URL. Create one authorizer for all requests. */
export function createDownloadAuthorizer(services: NetworkServices): AuthorizeDownload {
  const { uploads, signatures } = services.images;
  // Concurrent requests share a statement. Nothing is cached, so a deletion takes effect at once.
  const accesses = new DataLoader((ids: readonly string[]) => uploads.accessTo(ids), { cache: false, batchScheduleFn: setImmediate });

  return async (id, signature) => {
    if (!isImageId(id)) return undefined;
    const isMembersOnly = services.membersOnly.isOn;
    // Only other servers have such URLs.
    if (isMembersOnly && signatures.isPermanent(signature)) return undefined;
    if (signatures.verify(evidenceSigningInput(id), signature)) return 'private';
    if (signatures.verify(removalSigningInput(id), signature)) return (await uploads.isInRemovedPost(id)) ? 'private' : undefined;
    let access = await (services.remoteMedia && isRemoteImage({ id }) ? services.remoteMedia.accessTo(id) : accesses.load(id));
    if (signatures.verify(redraftSigningInput(id), signature)) return access === 'none' ? undefined : 'private';
    if (signatures.verify(id, signature)) return access === 'none' || access === 'redraft' ? undefined : 'private';
    if (isMembersOnly && !signatures.verify(memberSigningInput(id), signature)) return undefined;
    if (access === 'claimed') {
      // Its post may not have reached the read model yet.
      await waitForLogTail(services);
      access = await accesses.load(id);
    }
    if (access !== 'public') return undefined;
    return isMembersOnly ? 'private' : 'public';
  };
}
