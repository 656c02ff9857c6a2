import { describe, expect, test } from 'vitest';
import { placeFaults } from '../../lab/faults.ts';
import type { LabHost } from '../../lab/network.ts';
import { readOptions } from '../../lab/options.ts';
import { labPages } from '../../lab/pages/make-pages.ts';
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

test('the scale-out page names the part that is closest to its CPU limit', () => {
  const run = (gateways: number) => ({
    name: `nodes ${gateways}`,
    result: { ...labResult({ about: { gateways, cpu: 10 } }), cpu: [{ gateways: 0.09, PostgreSQL: 0.5, clients: 1 }] },
  });
  expect(labPages['scale-out']!.summary([run(1), run(2)])).toContain('(gateways and PostgreSQL) used 90% and 50% of its CPU');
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
