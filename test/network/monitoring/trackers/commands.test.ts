import { test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { annRegistered, given } from '../../../support/given.ts';

const trackerId = crypto.randomUUID();
const tracker = { trackerId, track: ['moth'], source: 'STARLING', endpoint: null, launchedAt: 1 } as const;
const launched = { type: 'TrackerLaunched', ...tracker } as const;
const stopped = { type: 'TrackerStopped', trackerId, stoppedAt: 2 } as const;
const launch = { type: 'LaunchTracker', tracker } as const;
const migrate = { type: 'MigrateTracker', tracker, stoppedAt: null, byOperator: true } as const;

test('only running trackers count toward the limit, and a migration ignores it', () => {
  const others = Array.from({ length: limits.trackersPerUserMax }, () => ({ ...launched, trackerId: crypto.randomUUID() }));
  given(annRegistered, ...others)
    .when(launch)
    .isRejectedWith('too-many-trackers');
  given(annRegistered, ...others, { ...stopped, trackerId: others[0]!.trackerId })
    .when(launch)
    .isAcceptedWith(launched);
  given(annRegistered, ...others)
    .when({ ...migrate, stoppedAt: 2 })
    .isAcceptedWith(launched, stopped);
});

test('a tracker stops once, and never starts again', () => {
  const stop = { ...stopped, type: 'StopTracker' } as const;
  given(annRegistered, launched).when(stop).isAcceptedWith(stopped);
  for (const command of [stop, launch, migrate]) given(annRegistered, launched, stopped).when(command).isAcceptedWithNothingToRecord();
});
