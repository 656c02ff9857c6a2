import { hash } from 'node:crypto';
import type { MigrationServices } from '../batch.ts';

// The ledger is what one request tells later ones about the product's ids, and which the read model cannot: that an id belongs to something
// deleted, or how new its latest row was.

export type KeySecrets = Pick<MigrationServices, 'siteKey' | 'namespace'>;
export type LedgerServices = KeySecrets & Pick<MigrationServices, 'database' | 'clock'>;

/** Entries outlive an erasure, so they must not reveal the id. These hashes of 128 bits are stored, and must never change. */
export function keyOf({ siteKey, namespace }: KeySecrets, type: 'user' | 'post' | 'row', id: string): string {
  const purpose = `ledger of migrated ${type}s`;
  return (siteKey?.digest(purpose, id) ?? hash('sha256', `${purpose} ${namespace} ${id}`)).slice(0, 32);
}
