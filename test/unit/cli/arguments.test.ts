import { describe, expect, it } from 'vitest';
import { UsageError } from '../../../src/config/usage-error.ts';
import { helpText, parseArguments, unknownVariableText, type CommandSpec } from '../../../src/cli/terminal/arguments.ts';

const spec: CommandSpec = {
  name: 'fly',
  summary: 'Fly somewhere.',
  positionals: [
    { name: 'WHERE', description: 'the place' },
    { name: 'VIA', optional: true, description: 'a stop on the way' },
  ],
  options: { fast: { description: 'hurry' }, height: { placeholder: 'METRES', description: 'how high' } },
  settings: ['data', 'logLevel'],
};

describe('parseArguments', () => {
  it('separates positional arguments, switches, option values and settings', () => {
    expect(parseArguments(spec, ['south', '--fast', '--height=3', '--data', '/d', '--log-level', 'info'])).toEqual({
      help: false,
      positionals: ['south'],
      switches: new Set(['fast']),
      text: { height: '3', data: '/d', 'log-level': 'info' },
      flags: { data: '/d', logLevel: 'info' },
    });
  });

  it('uses the last value of a repeated option, and stops parsing options at --', () => {
    const given = parseArguments(spec, ['--height', '1', '--height', '-2', '--', '--fast']);
    expect(given).toMatchObject({ text: { height: '-2' }, positionals: ['--fast'] });
    expect(given.switches.size).toBe(0);
  });

  it.each([
    [['south', '--fsat'], 'unknown option --fsat; did you mean --fast?'],
    [['south', '--wings'], 'unknown option --wings'],
    [['south', '-f'], 'unknown option -f'],
    [['south', '--fast=yes'], '--fast takes no value'],
    [['south', '--height'], '--height needs a value: --height METRES'],
    [['south', '--height', '--fast'], '--height needs a value: --height METRES'],
    [[], 'missing argument WHERE (the place)'],
    [['a', 'b', 'c'], 'unexpected argument "c"'],
    [['a', 'b', 'postgres://me:s@cret@host/db?password=secret'], 'unexpected argument "postgres://…@host/db?password=…"'],
  ])('rejects %j', (argv, message) => {
    const parse = () => parseArguments(spec, argv);
    expect(parse).toThrow(UsageError);
    expect(parse).toThrow(new UsageError(message));
  });

  it.each([
    ['STARLING_DATABASE_URL', '; did you mean DATABASE_URL?'],
    ['STARLING_TRUSTPROXY', '; did you mean STARLING_TRUST_PROXY?'],
    ['STARLING_COLOUR', ''],
  ])('suggests a similar setting for %s, if there is one', (name, near) => {
    expect(unknownVariableText(name)).toBe(`ignoring unknown setting ${name}${near}`);
  });

  it('requires no other arguments with --help', () => {
    expect(parseArguments(spec, ['--help']).help).toBe(true);
    expect(parseArguments(spec, ['-h']).help).toBe(true);
  });

  it('generates the help text from the command spec', () => {
    const text = helpText(spec);
    expect(text).toContain('Usage: starling fly WHERE [VIA] [OPTIONS]');
    expect(text).toMatch(/--height METRES {4}how high/);
    expect(text).toContain('data directory (default ./data) [env: STARLING_DATA]');
  });
});
