import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { limits } from '../../src/config/limits.ts';
import { createMetrics } from '../../src/platform/metrics.ts';
import { settings } from '../../src/config/settings.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const read = (path: string) => readFileSync(join(root, path), 'utf8');

it('refers only to existing metrics in the Grafana dashboard, the alerts and the docs', async () => {
  const known = new Set([...(await createMetrics({ process: true }).text()).matchAll(/^# TYPE (\S+)/gm)].map(([, name]) => name));
  for (const file of ['deploy/grafana.json', 'deploy/alerts.yml', 'docs/running/monitoring.md']) {
    const used = [...read(file).matchAll(/\b(?:starling|process)_[a-z_]+[a-z]\b/g)].map(([name]) => name.replace(/_(bucket|count)$/, ''));
    expect(used.length, file).toBeGreaterThan(3);
    expect(
      used.filter((name) => !known.has(name)),
      file,
    ).toEqual([]);
  }
});

it('gives the systemd service valid settings and enough time to stop', () => {
  const unit = read('deploy/starling.service');
  const variables = [...unit.matchAll(/\b((?:STARLING|NATS|DATABASE)_[A-Z_]+)\b/g)].map(([, name]) => name);
  const known = Object.values(settings).map(({ environment }) => environment as string);
  expect(variables.filter((name) => !known.includes(name!))).toEqual([]);
  expect(Number(/^TimeoutStopSec=(\d+)$/m.exec(unit)?.[1]) * 1_000).toBeGreaterThan(limits.stopTimeoutMs);
});

it('alerts on the job that Prometheus scrapes', () => {
  const { scrape_configs: jobs } = parse(read('deploy/prometheus.yml')) as {
    scrape_configs: { job_name: string; static_configs: { targets: string[] }[] }[];
  };
  expect(jobs[0]?.static_configs[0]?.targets).toEqual(['127.0.0.1:9464']);
  expect(read('deploy/alerts.yml')).toContain(`up{job="${jobs[0]?.job_name}"}`);
});

it('lets nginx close idle connections before Starling does', () => {
  const seconds = Number(/keepalive_timeout (\d+)s;/.exec(read('deploy/nginx.conf'))?.[1]);
  expect(seconds).toBeGreaterThan(0);
  expect(seconds * 1_000).toBeLessThan(limits.keepAliveTimeoutMs);
});
