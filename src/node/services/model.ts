import { NumericIds } from '../../events/numeric-ids.ts';
import { describeMissingExtension, requirement } from '../../network/extension/rule/requirement.ts';
import { screenOperators } from '../../network/identity/external-users/operators.ts';
import { appointments } from '../../network/identity/roles/appointments.ts';
import { rewinds } from '../../network/instance/rewinds/setting.ts';
import type { JobServices } from '../../network/model/jobs/job.ts';
import { Loaders } from '../../network/model/loaders.ts';
import { createOutboxRelay } from '../../network/model/outbox-relay.ts';
import { CurrentSettings } from '../../network/model/settings/current-settings.ts';
import type { SystemCommit } from '../../network/model/settings/system-stream.ts';
import { shareReads, createReadModel } from '../../network/read-model.ts';
import { followedSettings, openSystemStreams } from '../../network/system-streams.ts';
import type { Wiring } from './wiring.ts';
import { readSiteKey } from '../../platform/disk/site-key-file.ts';
import { createSiteKey } from '../../platform/site-key.ts';

type ModelServices = Pick<
  JobServices,
  | 'nodeId'
  | 'log'
  | 'evidenceLog'
  | 'backendOnly'
  | 'siteKey'
  | 'settings'
  | 'systemStreams'
  | 'numericIds'
  | 'outboxRelay'
  | 'readModel'
  | 'Loaders'
>;

export async function startModel(wiring: Wiring): Promise<ModelServices> {
  const { engine, ports, config } = wiring;
  const settings = await followSettings(wiring);
  const systemStreams = { ...openSystemStreams(ports, ports.cluster), onAppended: (commit: SystemCommit) => settings.publish(commit) };
  const numericIds = new NumericIds(engine.logId, settings.current(rewinds));
  settings.onChange(rewinds, (all) => numericIds.setRewinds(all));
  const siteKeyHex = await readSiteKey(config.siteKey);
  return {
    nodeId: ports.nodeId,
    log: ports.log,
    evidenceLog: ports.log,
    backendOnly: config.backendOnly,
    siteKey: siteKeyHex === undefined ? undefined : createSiteKey(siteKeyHex, ports.random),
    settings,
    systemStreams,
    numericIds,
    outboxRelay: createOutboxRelay({ ...engine, systemStreams }),
    readModel: shareReads(createReadModel(engine.database, engine.logId)),
    Loaders,
  };
}

async function followSettings({ engine: { operators }, ports, stack, extension }: Wiring): Promise<CurrentSettings> {
  const settings = new CurrentSettings(ports, followedSettings);
  settings.onChange(appointments, (ids) => operators.setAppointed(ids));
  settings.onChange(requirement, (name) => {
    if (name && name !== extension?.name) ports.logger.warn({}, describeMissingExtension('this gateway', name));
  });
  // If the log is unavailable, the gateway starts as members-only and without operators, and keeps trying.
  await settings.load().catch(() => undefined);
  const stopping = new AbortController();
  void settings.poll(stopping.signal);
  stack.push('site settings', async () => stopping.abort());
  await screenOperators(operators, ports, stopping.signal);
  return settings;
}
