import { subscribeActivity } from '../../meters/activity-reports.ts';
import type { JobServices } from '../../network/model/jobs/job.ts';
import { Dashboard } from '../../network/monitoring/dashboard/dashboard.ts';
import { createSources } from '../../network/monitoring/trackers/sources/sources.ts';
import { createTrackerStore } from '../../network/monitoring/trackers/store.ts';
import type { GatewayPorts } from '../application.ts';
import type { Wiring } from './wiring.ts';
import type { ShutdownStack } from '../shutdown-stack.ts';
import { readBackupStatus } from '../../network/instance/damage/backups.ts';

type MonitoringServices = Pick<JobServices, 'dashboard' | 'readBackups' | 'readFindings' | 'trackers' | 'trackerSources'>;

export function startMonitoring({ ports, config, stack }: Wiring): MonitoringServices {
  return {
    dashboard: startDashboard(ports, stack),
    readBackups: () => readBackupStatus(ports.database, ports.log, ports.clock),
    readFindings: ports.readFindings,
    trackers: createTrackerStore(ports.database),
    trackerSources: createSources(config.sources, ports),
  };
}

function startDashboard(ports: GatewayPorts, stack: ShutdownStack): Dashboard {
  const dashboard = new Dashboard(ports);
  const stopping = new AbortController();
  const watching = dashboard.nodeEvents.watch(stopping.signal);
  const reports = subscribeActivity(ports, (activity) => dashboard.activities.record(activity));
  reports.catch((error: unknown) =>
    ports.logger.warn({ err: error }, 'cannot subscribe to node reports; the operations dashboard will be incomplete'),
  );
  stack.push('machine room', async () => {
    stopping.abort();
    await watching;
    await reports.then((stop) => stop()).catch(() => undefined);
  });
  return dashboard;
}
