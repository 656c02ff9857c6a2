import { generationOf } from '../events/codec.ts';
import type { ClusterView } from '../gateway/context.ts';
import { eventTypes } from './events.ts';
import type { AnyFollowedSetting } from './model/settings/site-setting.ts';
import type { SystemStreamPorts } from './model/settings/system-stream.ts';
import { features } from './registry.ts';
import { projections } from './tables.ts';
import { LogUnavailable } from '../events/event-log.ts';
import type { DomainEvent } from '../events/event-types.ts';
import type { StreamName } from '../events/ids.ts';

const settings = features.flatMap((feature) => feature.settings ?? []);
const settingStreams = new Map(settings.flatMap(({ stream, events }) => events.map((type) => [type, stream] as const)));
const otherStreams = features.flatMap(({ systemStreamOf }) => systemStreamOf ?? []);

export const followedSettings: readonly AnyFollowedSetting[] = settings.flatMap((setting) => ('untilLoaded' in setting ? setting : []));

/** Returns undefined for an event that belongs in a user's stream. */
export function findSystemStream(event: DomainEvent): StreamName | undefined {
  for (const streamOf of otherStreams) {
    const stream = streamOf(event);
    if (stream) return stream;
  }
  return settingStreams.get(event.type);
}

export function openSystemStreams(
  { log, database, clock }: Pick<SystemStreamPorts, 'log' | 'database' | 'clock'>,
  cluster: Pick<ClusterView, 'understands'>,
): SystemStreamPorts {
  function assertAppendable(stream: StreamName, event: DomainEvent): void {
    if (findSystemStream(event) !== stream)
      throw new Error(`no feature declares ${event.type} for the stream "${stream}": list its setting under "settings" in feature.ts`);
    if (!cluster.understands(generationOf(event, eventTypes)))
      throw new LogUnavailable(
        'a node has not been heard from yet, or runs an older version that does not support this change: if this persists, upgrade all nodes first',
      );
  }
  return { log, database, clock, projections, assertAppendable };
}
