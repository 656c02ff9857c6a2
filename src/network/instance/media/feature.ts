import type { Feature } from '../../model/feature.ts';
import { mediaErrors } from './errors.ts';
import type { Images } from './images.ts';
import { storageUseTable } from './quota.ts';
import { uploadsTable, sweeperRestsIdentity } from './uploads.ts';
import { transcodesTable } from './clips/transcodes.ts';
import { limits } from '../../../config/limits.ts';
import { leaseWait, type StateTable } from '../../model/declarations/state-table.ts';

export const uploadsState: StateTable = {
  name: 'starling.uploads',
  description: 'unposted uploads and image checksums',
  notInLogBecause: 'unposted uploads expire, and checksums are computed from the files',
  backup: 'all',
  // Gateways recreate the row of an image that was being deleted, if its files still exist.
  onRecovery: (row, { images }) => images.has(row['id'] as string) && row['state'] !== 'going',
  onAccountDeletion: 'by-feature',
  expiry: 'by-feature',
  timers: { lease_ends: { lifetimeMsMax: limits.uploadLeaseMs } },
  onErasure: 'rewrite',
};

export const mediaFeature: Feature<'media'> = {
  errors: mediaErrors,
  state: {
    migrations: [uploadsTable, transcodesTable, sweeperRestsIdentity, storageUseTable],
    tables: [
      {
        name: 'starling.sweeper_rests',
        description: 'the pause in deleting unused images after a restore',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'until' },
        timers: { until: { lifetimeMsMax: 7 * 24 * 3_600_000 } },
        onErasure: { skipBecause: 'it stores nothing about users' },
      },
      uploadsState,
      {
        name: 'starling.storage_use',
        description: "the total size of each user's media",
        notInLogBecause: 'it is computed from the uploads',
        backup: 'none',
        onAccountDeletion: 'by-feature',
        expiry: 'by-feature',
        onErasure: { skipBecause: 'it stores only user ids and sizes' },
      },
      {
        name: 'starling.transcodes',
        description: 'the progress of video and audio uploads',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: { deleteBy: 'owner' },
        expiry: { timestamp: 'expires_at' },
        timers: { alive_until: leaseWait },
        onErasure: 'rewrite',
      },
    ],
  },
  jobs: () => import('./jobs.ts'),
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'images are exported with the posts, messages and profiles that show them' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    media: { errors: typeof mediaErrors };
  }
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly images: Images;
  }
}
