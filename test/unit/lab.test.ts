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

describe.each(Object.entries(labPages))('the lab page %s', (name, { title, commands, setting, lessons }) => {
  test('matches its definition and shows a valid command', () => {
    expect(readPage(`docs/lab/${name}.md`)).toContain(`# ${title}\n`);
    for (const command of commands) expect(readPage(`docs/lab/${name}.md`)).toContain(`npm run lab -- ${command}`);
    for (const text of [setting, ...lessons]) expect(readPage(`docs/lab/${name}.md`)).toContain(text);
    const variants = commands.flatMap((command) => variantsOf(command.split(' ')));
    expect(new Set(variants.map((variant) => variant.name)).size).toBe(variants.length);
    for (const { argv } of variants) expect(readOptions(argv)).toBeDefined();
  });

  test('is listed in the index', () => expect(readPage('docs/lab/README.md')).toContain(`| [${title}](${name}.md) |`));
});

describe('the scale-out page', () => {
  const page = labPages['scale-out']!;
  const run = (gateways: number, actors: number, responses: number, cpu: CpuSecond = {}) => {
    const latencies = [{ home: Array.from({ length: responses }, () => 10) }];
    const result = labResult({ latencies, about: { gateways, actors, cpu: 10, hosts: 1 } });
    return { name: `gateways ${gateways}, actors ${actors}`, result: { ...result, cpu: [{ gateways: gateways / 10, ...cpu }] } };
  };

  const actorRun = (actors: number, responses: number) => {
    const { result } = run(1, actors, responses, { 'actor nodes': actors / 20 });
    return { name: `actors ${actors}`, result: { ...result, about: { ...result.about, cpu: undefined, actorCpu: 5 } } };
  };

  test('states the ratios of the medians in its table', () => {
    const actorRuns = [actorRun(1, 50), actorRun(4, 150), actorRun(4, 170), actorRun(1, 50)];
    const results = [run(1, 1, 90), run(4, 1, 300), run(4, 1, 400), run(1, 1, 110), ...actorRuns] as const;
    const { text } = writeLabPage('scale-out', { page, changes: '', results });
    expect(text).toContain(
      '**When the gateways were the bottleneck, 4 gateways served 3.5 times as many responses as 1 gateway. When the actor nodes were the bottleneck, 4 actor nodes served 3.2 times as many responses as 1 actor node. Every run was saturated.**',
    );
    expect(text).toContain('| Actor nodes | 1 gateway and 4 actor nodes | 160 (150 to 170) | 10% | 100% | Yes |');
  });

  test.each([
    [', in a single run.', []],
    [', which is within the variation between runs.', [run(4, 4, 190), run(4, 1, 180)]],
    ['.', [run(4, 4, 150), run(4, 1, 180)]],
  ])('ends a comparison with "%s" according to the ranges', (ending, more) =>
    expect(page.summary([run(4, 1, 200), run(4, 4, 100), ...more])).toContain(`as many responses as 1 actor node${ending}`),
  );

  test.each([
    ['gateways at only 50% CPU', { gateways: 0.2 }],
    ['PostgreSQL at 90% CPU', { PostgreSQL: 0.9 }],
    ['clients at 90% CPU', { clients: 0.9 }],
    ['machine at 95% CPU', { 'other programs': 1.5 }],
  ])('does not call a run saturated with %s', (reason, cpu) => {
    const results = [run(1, 1, 100), run(4, 4, 340, cpu)] as const;
    expect(page.summary(results)).toContain('1 of 2 runs was not saturated');
    expect(writeLabPage('scale-out', { page, changes: '', results }).text).toContain(`| Not in 1 run: ${reason} |`);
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
