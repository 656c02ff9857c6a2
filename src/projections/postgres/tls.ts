import { lookup } from 'node:dns/promises';
import { readFile } from 'node:fs/promises';
import type { ConnectionOptions } from 'node:tls';
import type { DatabaseAddress } from '../../config/addresses/database.ts';
import { isPublicAddress } from '../../platform/http/public-address.ts';

/** The driver's `ssl` option. */
export type Tls = false | ConnectionOptions;

/**
 * Returns the TLS settings that an `sslmode` allows, in order of preference. The modes work as in psql: `require` encrypts, but verifies
 * the server only if a root certificate is given.
 * @throws {Error} if a certificate or key file cannot be read.
 */
export async function readTls({ tls }: DatabaseAddress): Promise<readonly Tls[]> {
  const read = async (parameter: string, path: string | undefined) => {
    if (path === undefined) return undefined;
    return readFile(path, 'utf8').catch((cause: Error) => {
      throw new Error(`cannot read the ${parameter} file in the URL: ${cause.message}`, { cause });
    });
  };
  const ca = tls.rootCertificate === 'system' ? undefined : await read('sslrootcert', tls.rootCertificate);
  const [cert, key] = [await read('sslcert', tls.certificate), await read('sslkey', tls.key)];
  const verified: ConnectionOptions = { ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) };
  const unchecked: ConnectionOptions = { ...verified, rejectUnauthorized: false };
  const anyName: ConnectionOptions = { ...verified, checkServerIdentity: () => undefined };
  switch (tls.mode) {
    case 'disable':
      return [false];
    case 'allow':
      return [false, unchecked];
    case undefined:
    case 'prefer':
      return [unchecked, false];
    case 'require':
      if (tls.rootCertificate === 'system') return [verified];
      return [ca === undefined ? unchecked : anyName];
    case 'verify-ca':
      // Public certificate authorities issue certificates to anyone, so without a custom one the host name must match too.
      return [ca === undefined ? verified : anyName];
    case 'verify-full':
      return [verified];
  }
}

/** Whether a connection to the host stays on a private network. A name that cannot be resolved might lead anywhere. */
export async function isPrivateHost(host = 'localhost'): Promise<boolean> {
  const addresses = await lookup(host, { all: true }).catch(() => undefined);
  return addresses !== undefined && !addresses.some(({ address }) => isPublicAddress(address));
}
