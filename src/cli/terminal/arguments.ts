import { parseArgs } from 'node:util';
import type { Setting, SettingName } from '../../config/settings.ts';
import { settings } from '../../config/settings.ts';
import { UsageError } from '../../config/usage-error.ts';
import { hint, nearest } from '../../text/spelling-hint.ts';

/** The arguments of a command. `--help` is made from it. */
export interface CommandSpec {
  readonly name: string;
  readonly summary: string;
  /** In their order. */
  readonly positionals?: readonly { readonly name: string; readonly optional?: boolean; readonly description: string }[];
  readonly options?: Readonly<Record<string, OptionSpec>>;
  /** Settings from `settings.ts` that it takes as flags. */
  readonly settings?: readonly SettingName[];
  /** Replaces the description in `settings.ts`. */
  readonly meanings?: Partial<Record<SettingName, string>>;
  /** Settings that it reads only from the environment. */
  readonly environment?: readonly SettingName[];
  /** Paragraphs below the options. */
  readonly notes?: readonly string[];
}

export interface OptionSpec {
  /** A switch has none. */
  readonly placeholder?: string;
  /** The command does not work without it. */
  readonly needed?: boolean;
  readonly description: string;
}

export interface Arguments {
  readonly help: boolean;
  readonly positionals: readonly string[];
  readonly text: Readonly<Record<string, string>>;
  readonly switches: ReadonlySet<string>;
  readonly flags: Partial<Record<SettingName, string>>;
}

/** @throws {UsageError} which names the argument, and a similar one where there is one. */
export function parseArguments(spec: CommandSpec, argv: readonly string[]): Arguments {
  const known = optionsOf(spec);
  const { tokens, positionals } = parseArgs({
    args: [...argv],
    strict: false,
    tokens: true,
    allowPositionals: true,
    options: Object.fromEntries(
      [...known].map(([name, option]) => [name, { type: option.placeholder ? ('string' as const) : ('boolean' as const) }]),
    ),
  });
  const text: Record<string, string> = {};
  const switches = new Set<string>();
  const flags: Partial<Record<SettingName, string>> = {};
  for (const token of tokens) {
    if (token.kind !== 'option') continue;
    const name = token.rawName === '-h' ? 'help' : token.name;
    const option = token.rawName.startsWith('--') || name === 'help' ? known.get(name) : undefined;
    if (option === undefined) throw new UsageError(`unknown option ${token.rawName}${hint(name, [...known.keys()], '--')}`);
    if (option.placeholder === undefined) {
      if (token.value !== undefined) throw new UsageError(`--${name} takes no value`);
      switches.add(name);
      continue;
    }
    if (token.value === undefined || (!token.inlineValue && token.value.startsWith('--')))
      throw new UsageError(`--${name} needs a value: --${name} ${option.placeholder}`);
    text[name] = token.value;
    if (option.setting) flags[option.setting] = token.value;
  }
  const help = switches.has('help');
  const wanted = spec.positionals ?? [];
  if (!help && positionals.length > wanted.length)
    throw new UsageError(`unexpected argument "${positionals[wanted.length]}"${fileOptionsHint(spec)}`);
  const missing = wanted.find((positional, index) => !positional.optional && positionals[index] === undefined);
  if (!help && missing) throw new UsageError(`${missing.name} is missing: ${missing.description}`);
  return { help, positionals, text, switches, flags };
}

/** For a file without the option that says what it is. */
function fileOptionsHint({ options = {} }: CommandSpec): string {
  const names = Object.keys(options).filter((name) => options[name]!.placeholder === 'FILE');
  return names.length === 0 ? '' : `: is it meant for ${names.map((name) => `--${name}`).join(' or ')}?`;
}

/** Columns of the paragraphs of `--help`. */
const helpColumns = 120;

export function helpText(spec: CommandSpec): string {
  const options = [...optionsOf(spec)].map(
    ([name, option]) => [`--${name}${option.placeholder ? ` ${option.placeholder}` : ''}`, describe(option)] as const,
  );
  const positionals = (spec.positionals ?? []).map((positional) => [positional.name, positional.description] as const);
  const usage = [
    'Usage: starling',
    spec.name,
    ...(spec.positionals ?? []).map((positional) => (positional.optional ? `[${positional.name}]` : positional.name)),
    ...Object.entries(spec.options ?? {}).flatMap(([name, { needed, placeholder }]) => (needed ? [`--${name} ${placeholder}`] : [])),
    '[OPTIONS]',
  ];
  const environment = (spec.environment ?? []).map((name) => [settings[name].environment, meaningOf(spec, name)] as const);
  const notes = spec.notes?.length ? ['', ...spec.notes.flatMap(wrapped)] : [];
  return [
    spec.summary,
    '',
    usage.join(' '),
    ...section('Arguments', positionals),
    ...section('Options', options),
    ...section('Environment', environment),
    ...notes,
  ].join('\n');
}

/** Lines that a terminal does not break in the middle of a word. */
function wrapped(text: string): string[] {
  const lines = [''];
  for (const word of text.split(' ')) {
    const line = lines.at(-1)!;
    if (line !== '' && line.length + word.length >= helpColumns) lines.push(word);
    else lines[lines.length - 1] = line === '' ? word : `${line} ${word}`;
  }
  return lines;
}

/** Two columns below a heading. */
export function section(heading: string, rows: readonly (readonly [string, string])[]): string[] {
  const width = Math.max(0, ...rows.map(([left]) => left.length));
  return rows.length === 0 ? [] : ['', `${heading}:`, ...rows.map(([left, right]) => `  ${left.padEnd(width)}  ${right}`)];
}

/** For variables that look like settings and are none. People forget which names begin with STARLING_, and where a line stands. */
export function unknownVariableText(name: string): string {
  const known = Object.values(settings).map(({ environment }) => environment);
  const near = nearest(name, known, (text) => text.replace(/^STARLING_/, '').replaceAll('_', ''));
  return `${name} is no setting, and is ignored${near === undefined ? '' : `: did you mean ${near}?`}`;
}

type KnownOption = OptionSpec & { readonly setting?: SettingName };

export function optionsOf(spec: CommandSpec): Map<string, KnownOption> {
  const known = new Map<string, KnownOption>(Object.entries(spec.options ?? {}));
  for (const name of spec.settings ?? []) {
    const setting: Setting = settings[name];
    if (setting.flag !== undefined)
      known.set(setting.flag, { placeholder: setting.placeholder, description: meaningOf(spec, name), setting: name });
  }
  return known.set('help', { description: 'show this help' });
}

function meaningOf(spec: CommandSpec, name: SettingName): string {
  return spec.meanings?.[name] ?? settings[name].description;
}

function describe(option: KnownOption): string {
  return option.setting ? `${option.description}; or ${settings[option.setting].environment}` : option.description;
}
