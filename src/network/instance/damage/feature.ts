import type { Feature } from '../../model/feature.ts';
import { soundBackupTable } from './backups.ts';
import { damageTable } from './record.ts';

const policies = {
  notInLogBecause: 'it describes the files of one installation',
  backup: 'none',
  onAccountDeletion: 'keep',
  onErasure: { skipBecause: 'it contains no personal data' },
} as const;

export const damageFeature: Feature = {
  state: {
    migrations: [damageTable, soundBackupTable],
    tables: [
      { name: 'starling.damage', description: 'the record of known damage', expiry: 'by-feature', ...policies },
      { name: 'starling.sound_backup', description: 'the time of the last sound backup', expiry: 'never', ...policies },
    ],
  },
  export: { noneBecause: 'it stores nothing about users' },
};
