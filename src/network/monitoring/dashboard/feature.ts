import type { Feature } from '../../model/feature.ts';
import type { Finding } from '../../../platform/findings.ts';
import type { Dashboard } from './dashboard.ts';
import type { BackupStatus } from '../../instance/damage/backups.ts';

export const dashboardFeature: Feature = {
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly dashboard: Dashboard;
    readonly readBackups: () => Promise<BackupStatus>;
    readonly readFindings: () => Promise<readonly Finding[]>;
  }
}
