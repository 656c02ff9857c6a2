import type { Feature } from '../../model/feature.ts';
import { dependencyHealthTable } from './table.ts';
import type { DependencyHealth } from './health.ts';

export const healthFeature: Feature = {
  state: {
    migrations: [dependencyHealthTable],
    tables: [
      {
        name: 'starling.dependency_health',
        description: 'recent failures of external systems',
        notInLogBecause: 'the data is short-lived',
        backup: 'none',
        onAccountDeletion: 'keep',
        expiry: { timestamp: 'expires_at' },
        onErasure: 'rewrite',
      },
    ],
  },
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/jobs/job.ts' {
  interface JobServices {
    readonly health: DependencyHealth;
  }
}
