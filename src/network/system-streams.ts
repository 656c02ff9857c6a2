import { generationOf } from '../events/codec.ts';
import type { ClusterView } from '../gateway/context.ts';
import { eventTypes } from './events.ts';
import type { AnyFollowedSetting } from './model/site-setting.ts';
import type { SystemStreamPorts } from './model/system-stream.ts';
import { features } from './registry.ts';
import { projections } from './tables.ts';

export const followedSettings: readonly AnyFollowedSetting[] = features.flatMap(({ settings = [] }) => settings);

export function openSystemStreams(
  { log, database, clock }: Pick<SystemStreamPorts, 'log' | 'database' | 'clock'>,
  cluster: Pick<ClusterView, 'understands'>,
): SystemStreamPorts {
  return { log, database, clock, projections, isSupported: (event) => cluster.understands(generationOf(event, eventTypes)) };
}
