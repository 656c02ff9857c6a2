import type { Bucket } from '../../config/addresses/media-store.ts';

export interface S3Credentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string | undefined;
}

/** One for the whole process, because it caches the credentials, and renews them before they expire. */
let awsProvider: Promise<() => Promise<S3Credentials>> | undefined;

/** Call this for each request. Without a key in the URL, it looks wherever AWS's own tools do. */
export async function credentialsOf({ accessKeyId, secretAccessKey }: Bucket): Promise<S3Credentials> {
  if (accessKeyId !== undefined && secretAccessKey !== undefined) return { accessKeyId, secretAccessKey };
  awsProvider ??= import('@aws-sdk/credential-provider-node').then(({ defaultProvider }) => defaultProvider());
  try {
    const found = await (await awsProvider)();
    return { accessKeyId: found.accessKeyId, secretAccessKey: found.secretAccessKey, sessionToken: found.sessionToken };
  } catch (error) {
    throw Object.assign(new Error(`cannot get AWS credentials: ${(error as Error).message}`), { code: 'NoCredentials' });
  }
}
