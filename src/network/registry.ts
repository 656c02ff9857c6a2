import * as registered from './features.ts';
import type { Declared, DeclaredConcern, FeatureParts } from './model/feature.ts';
import type { LogConsumer } from './model/jobs/log-consumer.ts';

export interface RegisteredFeature extends FeatureParts {
  readonly events?: Declared<'events'>;
  readonly commands?: readonly DeclaredConcern[];
  readonly errors?: Declared<'errors'>;
}

/** Sorted by name, because Node, the bundler and the test runner do not agree on the order of a module's exports. */
export const features: readonly RegisteredFeature[] = Object.entries(registered)
  .toSorted(([a], [b]) => (a < b ? -1 : 1))
  .map(([, feature]) => feature);

export const consumers: readonly LogConsumer[] = features.flatMap((feature) => feature.consumers ?? []);
