import { parseArgs } from 'node:util';
import { settings, type Setting, type SettingName } from '../../config/settings.ts';
import { UsageError } from '../../config/usage-error.ts';
import { hint, nearest } from '../../text/spelling-hint.ts';

/** Declares a command's arguments. `--help` and docs/reference/commands.md are generated from it. */
export interface CommandSpec {
  readonly name: string;
  readonly summary: string;
  readonly positionals?: readonly { readonly name: string; readonly optional?: boolean; readonly description: string }[];
  readonly options?: Readonly<Record<string, OptionSpec>>;
  /** The settings that the command accepts as flags. */
  readonly settings?: readonly SettingName[];
  /** Overrides the descriptions in `settings.ts` for this command. */
  readonly settingDescriptions?: Partial<Record<SettingName, string>>;
  /** The settings that the command reads only from the environment. */
  readonly environment?: readonly SettingName[];
  /** Paragraphs below the options. */
  readonly notes?: readonly string[];
}

export interface OptionSpec {
  /** The name of the value in `--help`. Boolean options have none. */
  readonly placeholder?: string | undefined;
  readonly required?: boolean;
  readonly description: string;
}

export interface Arguments {
  readonly help: boolean;
  readonly positionals: readonly string[];
  readonly text: Readonly<Record<string, string>>;
  readonly switches: ReadonlySet<string>;
  readonly flags: Partial<Record<SettingName, string>>;
}

/** @throws {UsageError} that names the invalid argument and suggests a similar one, if any. */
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
      if (token.value !== undefined) {
        const advice = option.setting ? `: to turn it off, set ${settings[option.setting].environment} to false` : '';
        throw new UsageError(`--${name} takes no value${advice}`);
      }
      switches.add(name);
      if (option.setting) flags[option.setting] = 'true';
      continue;
    }
    if (token.value === undefined || (!token.inlineValue && token.value.startsWith('--')))
      throw new UsageError(`--${name} needs a value: --${name} ${option.placeholder}`);
    text[name] = token.value;
    if (option.setting) flags[option.setting] = token.value;
  }
  const help = switches.has('help');
  const expected = spec.positionals ?? [];
  if (!help && positionals.length > expected.length)
    throw new UsageError(`unexpected argument "${hideCredentials(positionals[expected.length]!)}"${fileOptionsHint(spec)}`);
  const missing = expected.find((positional, index) => !positional.optional && positionals[index] === undefined);
  if (!help && missing) throw new UsageError(`missing argument ${missing.name} (${missing.description})`);
  return { help, positionals, text, switches, flags };
}

/** Suggests the file options, in case a stray argument is a file name. */
function fileOptionsHint({ options = {} }: CommandSpec): string {
  const names = Object.keys(options).filter((name) => options[name]!.placeholder === 'FILE');
  return names.length === 0 ? '' : `; did you mean to pass it with ${names.map((name) => `--${name}`).join(' or ')}?`;
}

/** The width at which the paragraphs of `--help` wrap. */
const helpColumns = 120;

export function helpText(spec: CommandSpec): string {
  const options = [...optionsOf(spec)].map(
    ([name, option]) => [`--${name}${option.placeholder ? ` ${option.placeholder}` : ''}`, describe(option)] as const,
  );
  const positionals = (spec.positionals ?? []).map((positional) => [positional.name, positional.description] as const);
  const environment = (spec.environment ?? []).map((name) => [settings[name].environment, describeSetting(spec, name)] as const);
  const notes = (spec.notes ?? []).flatMap((note) => ['', ...wrapWords(note)]);
  return [
    spec.summary,
    '',
    `Usage: ${usageOf(spec)}`,
    ...section('Arguments', positionals),
    ...section('Options', options),
    ...section('Environment', environment),
    ...notes,
  ].join('\n');
}

export function usageOf(spec: CommandSpec): string {
  return [
    'starling',
    spec.name,
    ...(spec.positionals ?? []).map((positional) => (positional.optional ? `[${positional.name}]` : positional.name)),
    ...Object.entries(spec.options ?? {}).flatMap(([name, { required, placeholder }]) => (required ? [`--${name} ${placeholder}`] : [])),
    '[OPTIONS]',
  ].join(' ');
}

function wrapWords(text: string): string[] {
  const lines = [''];
  for (const word of text.split(' ')) {
    const line = lines.at(-1)!;
    if (line !== '' && line.length + word.length >= helpColumns) lines.push(word);
    else lines[lines.length - 1] = line === '' ? word : `${line} ${word}`;
  }
  return lines;
}

/** Formats a heading and two aligned columns. */
export function section(heading: string, rows: readonly (readonly [string, string])[]): string[] {
  const width = Math.max(0, ...rows.map(([left]) => left.length));
  return rows.length === 0 ? [] : ['', `${heading}:`, ...rows.map(([left, right]) => `  ${left.padEnd(width)}  ${right}`)];
}

/** Warns about an unknown variable. The suggestion ignores the STARLING_ prefix and underscores, which are easy to get wrong. */
export function unknownVariableText(name: string): string {
  const known = Object.values(settings).map(({ environment }) => environment);
  const near = nearest(name, known, (text) => text.replace(/^STARLING_/, '').replaceAll('_', ''));
  return `ignoring unknown setting ${name}${near === undefined ? '' : `; did you mean ${near}?`}`;
}

type KnownOption = OptionSpec & { readonly setting?: SettingName };

export function optionsOf(spec: CommandSpec): Map<string, KnownOption> {
  const known = new Map<string, KnownOption>(Object.entries(spec.options ?? {}));
  for (const name of spec.settings ?? []) {
    const setting: Setting = settings[name];
    if (setting.flag !== undefined)
      known.set(setting.flag, { placeholder: setting.placeholder, description: describeSetting(spec, name), setting: name });
  }
  return known.set('help', { description: 'show this help' });
}

export function describeSetting(spec: CommandSpec, name: SettingName): string {
  return spec.settingDescriptions?.[name] ?? settings[name].description;
}

function describe(option: KnownOption): string {
  return option.setting ? `${option.description} [env: ${settings[option.setting].environment}]` : option.description;
}

/** An argument that an error repeats may be a URL in the wrong place. */
export function hideCredentials(argument: string): string {
  return argument.replace(/:\/\/.*@/, '://…@').replace(/(?<=[?&]password=)[^&]*/, '…');
}
