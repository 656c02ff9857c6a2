import { limits } from '../../config/limits.ts';
import { readText, S3Failure, type S3Client, type S3Response } from './s3-client.ts';
import { elementText, findElements, parseXml } from './s3-xml.ts';

// In a bucket with versioning, a deletion only adds a marker, and the content stays as an old version. SeaweedFS skips versions at the end
// of a page, so a listing is repeated until it shows nothing new.

/** The old versions and deletion markers of the objects below a prefix. An object that exists keeps its current version. */
export interface S3Versions {
  /** @throws {S3Failure} if any may remain. */
  eraseOf(key: string): Promise<void>;
  /**
   * A version that the bucket keeps does not hold up those of other objects.
   * @throws {S3Failure} if any may remain.
   */
  eraseAll(isWanted: (key: string) => Promise<boolean>): Promise<void>;
}

/** The bucket has refused to delete an old version. */
export class VersionKept extends S3Failure {
  /** When that version was written, or 0 if the server does not say. No older one is known to remain. */
  readonly writtenAt: number;

  constructor({ key, writtenAt }: Version, cause: S3Failure) {
    super(`${advice} (${key}: ${cause.message})`, { isTransient: false, reason: cause.reason, cause });
    this.writtenAt = writtenAt;
  }
}

interface Version {
  readonly key: string;
  readonly id: string;
  readonly isMarker: boolean;
  readonly writtenAt: number;
}

/** Nothing is ever stored under it. */
const probeKey = 'versioning-probe';

const advice =
  'the bucket keeps old versions of deleted files, and they cannot be erased. Give the key the permissions s3:ListBucketVersions and s3:DeleteObjectVersion, and lift any object lock';

export function openS3Versions(client: S3Client, prefix: string, keysPerPage: number): S3Versions {
  /**
   * The oldest come first, because their locks end first. The whole listing precedes the first deletion, which could remove the version at
   * which a page continues.
   */
  async function list(start: string, pageSize?: number): Promise<Version[]> {
    const found: Version[] = [];
    const query = new URLSearchParams({ versions: '', ...(pageSize && { 'max-keys': String(pageSize) }) });
    if (prefix + start !== '') query.set('prefix', prefix + start);
    for (;;) {
      const xml = await client.retry(async () => readText(await client.send(`?${query.toString()}`)));
      const [page] = findElements(parseXml(xml), 'ListVersionsResult');
      if (!page) throw new S3Failure('the server does not list versions', { isTransient: false });
      for (const entry of findElements(page, 'Version', 'DeleteMarker')) {
        const isMarker = entry.name === 'DeleteMarker';
        if (!isMarker && elementText('IsLatest', entry) !== 'false') continue;
        const [key, id] = [elementText('Key', entry)!.slice(prefix.length), elementText('VersionId', entry) ?? 'null'];
        found.push({ key, id, isMarker, writtenAt: Date.parse(elementText('LastModified', entry) ?? '') || 0 });
      }
      const [nextKey, nextId] = [elementText('NextKeyMarker', page), elementText('NextVersionIdMarker', page)];
      if (elementText('IsTruncated', page) !== 'true' || !nextKey) return found.toSorted((a, b) => a.writtenAt - b.writtenAt);
      query.set('key-marker', nextKey);
      if (nextId) query.set('version-id-marker', nextId);
      else query.delete('version-id-marker');
    }
  }

  async function eraseOf(key: string): Promise<void> {
    const deleted = new Set<string>();
    for (;;) {
      const versions = (await list(key)).filter((version) => version.key === key);
      const contents = versions.filter(({ isMarker }) => !isMarker);
      if (contents.length > 0 && contents.every(({ id }) => deleted.has(id)))
        throw new S3Failure(`the server still lists a deleted version of ${key}`, { isTransient: false });
      // The markers go last, or the content would reappear.
      for (const version of contents.length > 0 ? contents : versions) {
        await deleteObject(client, `/${prefix}${key}?versionId=${encodeURIComponent(version.id)}`).catch((error: unknown) =>
          Promise.reject(isRefusal(error) ? new VersionKept(version, error) : error),
        );
        deleted.add(version.id);
      }
      if (contents.length === 0) return;
    }
  }

  /** Many providers have no versions, and many keys may not list them. Only a deletion shows whether that matters. */
  async function listUnlessUnversioned(): Promise<Version[]> {
    try {
      return await list('', keysPerPage);
    } catch (error) {
      if (!isRefusal(error) || leftMarker(await deleteObject(client, `/${prefix}${probeKey}`))) throw error;
      return [];
    }
  }

  async function eraseAll(isWanted: (key: string) => Promise<boolean>): Promise<void> {
    const seen = new Set<string>();
    const kept: VersionKept[] = [];
    for (let hasErased = true; hasErased;) {
      hasErased = false;
      for (const { key } of await listUnlessUnversioned()) {
        if (kept.length >= limits.storeFailuresPerPassMax) break;
        if (seen.has(key)) continue;
        seen.add(key);
        if (key !== probeKey && !(await isWanted(key))) continue;
        try {
          await eraseOf(key);
          hasErased = true;
        } catch (error) {
          if (!(error instanceof VersionKept)) throw error;
          kept.push(error);
        }
      }
    }
    if (kept.length > 0) throw kept.reduce((oldest, each) => (each.writtenAt < oldest.writtenAt ? each : oldest));
  }

  return { eraseOf, eraseAll: (isWanted) => eraseAll(isWanted).catch(explain) };
}

function explain(cause: unknown): never {
  if (!isRefusal(cause) || cause instanceof VersionKept) throw cause;
  throw new S3Failure(`${advice} (${cause.message})`, { isTransient: false, reason: cause.reason, cause });
}

export const isRefusal = (error: unknown): error is S3Failure => error instanceof S3Failure && !error.isTransient;

export const leftMarker = (deletion: S3Response | undefined): boolean => deletion?.headers.get('x-amz-delete-marker') === 'true';

/** Returns undefined if the server reports that the object or version does not exist. */
export async function deleteObject(client: S3Client, path: string): Promise<S3Response | undefined> {
  try {
    return await client.retry(async () => {
      const response = await client.send(path, { method: 'DELETE' });
      await readText(response);
      return response;
    });
  } catch (error) {
    if (error instanceof S3Failure && (error.reason === 'NoSuchKey' || error.reason === 'NoSuchVersion')) return undefined;
    throw error;
  }
}
