import type { Feature } from '../model/feature.ts';
import { forgetLostCommits, noteLostQueue } from './delivery/outbox/checkpoint.ts';

/** The background work that needs every kind of activity, and therefore comes after all other folders of federation. */
export const federationFeature: Feature = {
  consumers: [
    {
      name: 'activities for other servers',
      checkpoints: 'starling.federation_checkpoints',
      afterLostCheckpoint: noteLostQueue,
      afterLostCommits: forgetLostCommits,
      steps: () => import('./jobs.ts'),
    },
  ],
  jobs: () => import('./jobs.ts'),
  runsIf: ({ federation }) => federation,
  export: { noneBecause: 'it stores nothing about users' },
};
