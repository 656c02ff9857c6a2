import type { Feature } from '../../model/feature.ts';
import { webhookEvents } from './events.ts';
import { webhookTable } from './table.ts';

export const webhooksFeature: Feature<'webhooks'> = {
  events: webhookEvents,
  state: {
    migrations: [webhookTable],
    tables: [
      {
        name: 'starling.webhook',
        description: "the webhook's latest checkpoint",
        notInLogBecause: 'it changes with every delivery; the log has a recent copy',
        backup: 'all',
        onAccountDeletion: 'keep',
        expiry: 'never',
        onErasure: { skipBecause: 'it stores nothing about users' },
        dependsOnPositions: true,
      },
    ],
  },
  export: { noneBecause: 'it stores nothing about users' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    webhooks: { events: typeof webhookEvents };
  }
}
