import { apiLimits } from './limits/api.ts';
import { backendLimits } from './limits/backend.ts';
import { contentLimits } from './limits/content.ts';
import { discoveryLimits } from './limits/discovery.ts';
import { engineLimits } from './limits/engine.ts';
import { federationLimits } from './limits/federation.ts';
import { operationsLimits } from './limits/operations.ts';

/**
 * The limits that users and operators can run into. Tuning constants are in the files that use them.
 *
 * docs/reference/limits.md is generated from `limits/`: the first sentence of each comment names the limit, and the rest are its notes.
 */
export const limits = {
  ...contentLimits,
  ...discoveryLimits,
  ...federationLimits,
  ...apiLimits,
  ...backendLimits,
  ...engineLimits,
  ...operationsLimits,
} as const;
