import { readFile } from 'node:fs/promises';
import type { ConnectionOptions } from 'node:tls';
import type { DatabaseAddress } from '../../config/addresses/database.ts';

/** What the driver takes: no TLS, or how. */
export type Tls = false | ConnectionOptions;

/**
 * The ways to connect that an `sslmode` allows, the preferred one first. The modes mean what they mean to psql: `require` encrypts, and checks who
 * answers only if it is told an authority.
 * @throws {Error} that names the file, if one cannot be read.
 */
export async function readTls({ tls }: DatabaseAddress): Promise<readonly Tls[]> {
  const read = async (parameter: string, path: string | undefined) => {
    if (path === undefined) return undefined;
    return readFile(path, 'utf8').catch((cause: Error) => {
      throw new Error(`${parameter} of the address cannot be read: ${cause.message}`, { cause });
    });
  };
  const ca = tls.rootCertificate === 'system' ? undefined : await read('sslrootcert', tls.rootCertificate);
  const [cert, key] = [await read('sslcert', tls.certificate), await read('sslkey', tls.key)];
  const own: ConnectionOptions = { ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) };
  const unchecked: ConnectionOptions = { ...own, rejectUnauthorized: false };
  const anyName: ConnectionOptions = { ...own, checkServerIdentity: () => undefined };
  switch (tls.mode) {
    case 'disable':
      return [false];
    case 'allow':
      return [false, unchecked];
    case 'prefer':
      return [unchecked, false];
    case 'require':
      if (tls.rootCertificate === 'system') return [own];
      return [ca === undefined ? unchecked : anyName];
    case 'verify-ca':
      // Public authorities vouch for anybody, so then the name counts too.
      return [ca === undefined ? own : anyName];
    case 'verify-full':
      return [own];
  }
}
