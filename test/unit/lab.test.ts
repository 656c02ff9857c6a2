import { describe, expect, test } from 'vitest';
import { cpuLimitOf, serversUnderTest } from '../../lab/cpu-limit.ts';
import type { CpuSecond } from '../../lab/cpu-meter.ts';
import { placeFaults } from '../../lab/faults.ts';
import type { LabHost } from '../../lab/network.ts';
import { readOptions } from '../../lab/options.ts';
import { labPages } from '../../lab/pages/make-pages.ts';
import { writeLabPage } from '../../lab/pages/page.ts';
import { labScenarios } from '../../lab/scenarios.ts';
import { variantsOf } from '../../lab/sweep.ts';
import { labResult } from '../support/lab-result.ts';
import { readPage } from '../support/page-links.ts';

describe.each(Object.entries(labPages))('the lab page %s', (name, { title, command, setting, lessons }) => {
  test('matches its definition and shows a valid command', () => {
    expect(readPage(`docs/lab/${name}.md`)).toContain(`# ${title}\n`);
    expect(readPage(`docs/lab/${name}.md`)).toContain(`npm run lab -- ${command}`);
    for (const text of [setting, ...lessons]) expect(readPage(`docs/lab/${name}.md`)).toContain(text);
    for (const { argv } of variantsOf(command.split(' '))) expect(readOptions(argv)).toBeDefined();
  });

  test('is listed in the index', () => expect(readPage('docs/lab/README.md')).toContain(`| [${title}](${name}.md) |`));
});

describe('the scale-out page', () => {
  const page = labPages['scale-out']!;
  const run = (gateways: number, actors: number, responses: number, cpu: CpuSecond = {}) => {
    const latencies = [{ home: Array.from({ length: responses }, () => 10) }];
    const result = labResult({ latencies, about: { gateways, actors, cpu: 10, hosts: 1 } });
    return { name: '', result: { ...result, cpu: [{ gateways: gateways / 10, ...cpu }] } };
  };

  test('states the ratio, and what an extra server of each role adds', () =>
    expect(page.summary([run(1, 1, 100), run(1, 4, 100), run(4, 1, 280, { 'actor nodes': 0.1 }), run(4, 4, 340)])).toBe(
      '4 gateways and 4 actor nodes served 3.4 times as many responses as 1 gateway and 1 actor node. Each extra gateway added 70 responses per second. Each extra actor node added 10 responses per second. Every run was saturated.',
    ));

  test('says so if a run with fewer servers was the fastest', () =>
    expect(page.summary([run(1, 1, 40), run(4, 1, 169), run(4, 4, 111)])).toContain(
      'However, 4 gateways and 1 actor node were faster, with 169 responses per second against 111.',
    ));

  test('does not attribute a difference to servers that were not saturated', () =>
    expect(page.summary([run(4, 1, 400, { 'actor nodes': 0.05 }), run(4, 4, 300)])).toContain(
      'Extra actor nodes were not needed: 1 actor node used at most 50% of the CPU limit.',
    ));

  test.each([
    ['gateways at only 50% CPU', { gateways: 0.2 }],
    ['PostgreSQL at 90% CPU', { PostgreSQL: 0.9 }],
    ['clients at 90% CPU', { clients: 0.9 }],
    ['machine at 95% CPU', { 'other programs': 1.5 }],
  ])('does not call a run saturated with %s', (reason, cpu) => {
    const results = [run(1, 1, 100), run(4, 4, 340, cpu)] as const;
    expect(page.summary(results)).toContain('1 of 2 runs was not saturated');
    expect(writeLabPage('scale-out', { page, changes: '', results }).text).toContain(`| No: ${reason} |`);
  });
});

test.each([
  ['--seed 1', undefined, undefined, 2],
  ['--cpu 10', 10, 10, 2],
  ['--cpu 10 --actor-cpu 5', 10, 5, 2],
  ['--gateway-cpu 20', 20, undefined, 2],
  ['--actor-cpu 5', undefined, 5, 4],
])('%s limits gateways to %s and actor nodes to %s, and sizes the load for %s servers', (flags, ...expected) => {
  const options = readOptions(`posts --gateways 2 --actors 4 ${flags}`.split(' '))!;
  expect([cpuLimitOf(options, 'gateway'), cpuLimitOf(options, 'actors'), serversUnderTest(options)]).toEqual(expected);
});

test('faults are scheduled in sequence, with time to recover after each', () => {
  const roles = ['actors', 'gateway', 'client', 'nats'] as const;
  const hosts = roles.flatMap((role) => [1, 2, 3].map((number): LabHost => ({ name: `${role}${number}`, role, ip: '10.0.0.1' })));
  for (let seed = 0; seed < 50; seed++) {
    const placed = placeFaults(labScenarios['partitions']!.faults, { hosts, spare: [], seconds: 100, seed });
    expect(placed.map(({ host }) => host.role)).toEqual(roles);
    for (const [index, { from, fault }] of placed.entries())
      expect((placed[index + 1]?.from ?? 100) - from - fault.seconds).toBeGreaterThanOrEqual(5);
  }
});
