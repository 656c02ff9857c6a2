import type { StoreAddress } from '../../config/addresses/media-store.ts';
import { isRecord } from '../../platform/json.ts';
import { booleanArg, defineOperation, invalidArgument, optional, requireReadSide } from '../runtime/operation.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { repairMedia } from './repair-media.ts';

function locationArg(value: unknown, name: string): StoreAddress {
  if (isRecord(value) && typeof (value['folder'] ?? value['url']) === 'string') return value as unknown as StoreAddress;
  throw invalidArgument(name, 'must be the location of a backup');
}

export const repairMediaOperation = defineOperation(
  'repair-media',
  { from: optional(locationArg), giveUp: booleanArg, isBackupLost: booleanArg },
  (node, options, context) => {
    const { media } = node;
    if (media === undefined) throw new OperationFailed('BAD_REQUEST', 'set STARLING_MEDIA to the same value as on the gateways');
    return repairMedia({ ...node, media, database: requireReadSide(node).database }, options, context);
  },
);
