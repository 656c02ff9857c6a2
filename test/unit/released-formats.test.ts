import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Command } from '../../src/actors/decider.ts';
import { requiredFormat } from '../../src/actors/messages.ts';
import { decider } from '../../src/network/commands.ts';
import { findReusedNumbers } from '../released/formats/compare.ts';
import { describeFormats, type Formats } from '../released/formats/describe.ts';
import { releasedFormats } from '../released/formats/released.ts';

// The numbers of a release are closed: see "Stored formats" in docs/contributing/architecture.md.

/** For each field that a released command has gained since the last release, such as `CreatePost.details.color`, a command that uses only it. */
const newFields: Readonly<Record<string, Command>> = {};

test('no event, command or table was added or changed under a released number', { timeout: 120_000 }, async () => {
  const fieldFormats = Object.entries(newFields).map(([field, command]) => [field, requiredFormat([{ command }], decider)]);
  const problems = findReusedNumbers(releasedFormats, await describeFormats(), Object.fromEntries(fieldFormats));
  if (problems.length > 0) expect.fail(problems.join('\n'));
});

test('the newest release in the changelog that has a date has closed its numbers', () => {
  const [, dated] = /^## \[([\d.]+)\] - \d{4}-\d\d-\d\d$/m.exec(readFileSync(new URL('../../CHANGELOG.md', import.meta.url), 'utf8'))!;
  const advice = `Close the numbers of ${dated} in the commit that dates it. See "Make a release" in test/released/README.md`;
  expect(releasedFormats.release, advice).toBe(dated);
});

describe('the comparison with a release', () => {
  const event = { version: 1, generation: 5, fields: ['[0]: string'] };
  const command = { format: 7, fields: ['id: string'] };
  const network = { version: 5, schemas: ['network5'], tables: { posts: 'a' } };
  const search = { version: 1, schemas: ['search1'], tables: { words: 'a' } };
  const released: Formats = {
    events: { Old: event },
    commands: { Old: command },
    readModels: { network, search },
    numberedMigrations: { '001.sql': 'a' },
    namedMigrations: { old: 'a' },
  };
  const eventFields = [...event.fields, '[1].color?: string'];
  const extended = { ...command, fields: [...command.fields, 'color?: string'] };
  const network6 = { version: 6, schemas: ['network6', 'network5'], tables: { posts: 'b' } };
  const search2 = { version: 2, schemas: ['search2', 'search1'], tables: { words: 'b' } };

  test.for<[advice: string, change: Partial<Formats>]>([
    ['New is new. Give it generation 6', { events: { Old: event, New: event } }],
    ['changed. Give it version 2, generation 6', { events: { Old: { ...event, version: 2 } } }],
    ['in [1].color. Give it version 2', { events: { Old: { ...event, generation: 6, fields: eventFields } } }],
    ['event Old was removed', { events: {} }],
    ['New is new. Give it format 8', { commands: { Old: command, New: command } }],
    ['Old.color is new or has changed', { commands: { Old: extended } }],
    ['released with format 7', { commands: { Old: { ...command, format: 6 } } }],
    ['command Old was removed', { commands: {} }],
    ['changed in stars, but version 5', { readModels: { network: { ...network, tables: { posts: 'a', stars: 'a' } } } }],
    ["Add 'network5'", { readModels: { network: { ...network6, schemas: ['network6'] } } }],
    ['Also set `tablesVersion`', { readModels: { network, search: search2 } }],
    ['add a migration with a new name', { namedMigrations: { old: 'b' } }],
    ['add a named migration', { numberedMigrations: { '001.sql': 'a', '002.sql': 'a' } }],
  ])('says: %s', ([advice, change]) => {
    expect(findReusedNumbers(released, { ...released, ...change }).join('\n')).toContain(advice);
  });

  test('rejects a field whose format no node would advertise', () => {
    const problems = findReusedNumbers(released, { ...released, commands: { Old: extended } }, { 'Old.color': 8 });
    expect(problems).toEqual([expect.stringContaining('Add a command with format 8')]);
  });

  test('accepts changes under the next numbers', () => {
    const next: Formats = {
      ...released,
      events: { Old: { version: 2, generation: 6, fields: eventFields }, New: { ...event, generation: 6 } },
      commands: { Old: extended, New: { ...command, format: 8 } },
      readModels: { network: network6, search: search2 },
      namedMigrations: { old: 'a', new: 'a' },
    };
    expect(findReusedNumbers(released, next, { 'Old.color': 8 })).toEqual([]);
  });
});
