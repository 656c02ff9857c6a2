// Generated from storage-use.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';

export type StorageUseQuery = { readonly storageUse: { readonly bytes: number; readonly bytesMax: number | null } };
export const storageUseQuery = (
  "{storageUse{bytes bytesMax}}"
) as Operation<StorageUseQuery, Record<string, never>>;
