import type { Config } from '../../config/config.ts';
import { initializeLog } from '../../network/initialize-log.ts';
import { isClosedByDefault } from '../../network/instance/new-site/setting.ts';
import { rememberedSettings, type RememberedSetting } from '../../network/instance/remembered-settings/setting.ts';
import type { SystemStreamPorts } from '../../network/model/settings/system-stream.ts';
import { openSystemStreams } from '../../network/system-streams.ts';
import type { Node } from '../../node/node.ts';
import type { Clock } from '../../platform/clock.ts';
import { repeat } from '../../platform/repeat.ts';
import { systemStreamsOf } from '../runtime/system-streams.ts';
import { understoodBy } from '../../actors/cluster/members.ts';
import { eventTypes } from '../../network/events.ts';
import { generationOf } from '../../events/codec.ts';

const retryMs = 1_000;

type Ports = Pick<SystemStreamPorts, 'log' | 'database'> & { readonly clock: Clock };

/** Records the settings before the node serves. Returns the events that have to wait for an upgrade, or for a log that accepts writes. */
export async function recordSettings(
  events: readonly RememberedSetting[],
  { logEngine }: Config,
  ports: Ports,
): Promise<readonly RememberedSetting[]> {
  if (events.length === 0) return [];
  const { log, clock } = ports;
  await initializeLog(log, clock);
  try {
    // The node does not know its cluster yet, but no older node can run on a log that has such events already.
    const isUpgraded =
      logEngine === 'lmdb' || (await isClosedByDefault.read(log)).value || (await rememberedSettings.read(log)).revision > 0;
    await append(events, openSystemStreams(ports, { understands: () => isUpgraded }));
    return [];
  } catch {
    return events;
  }
}

/** Keeps trying to record the settings. Returns a function that stops it. */
export function recordSettingsLater(events: readonly RememberedSetting[], node: Node): () => Promise<void> {
  let isRecorded = false;
  const failure = 'could not record the settings in the event log; retrying every second';
  return repeat(node, { firstMs: 0, intervalMs: retryMs, failure }, async () => {
    if (isRecorded || !understoodBy(node.membership)(generationOf(events[0]!, eventTypes))) return;
    await append(events, systemStreamsOf(node));
    isRecorded = true;
  });
}

/** The gateways of a cluster start together, and the first one records their settings. */
async function append(events: readonly RememberedSetting[], ports: SystemStreamPorts): Promise<void> {
  await rememberedSettings.change(ports, (recorded) =>
    events.filter((event) => {
      const found = recorded.get(event.name);
      return found?.value !== event.value || found.logId !== event.logId || found.location !== event.location;
    }),
  );
}
