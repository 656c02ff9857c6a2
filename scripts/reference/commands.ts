import { commands } from '../../src/cli/command-line.ts';
import { systemSettings } from '../../src/cli/command.ts';
import { describeSetting, optionsOf, usageOf, type CommandSpec } from '../../src/cli/terminal/arguments.ts';
import { settings, type Setting, type SettingName } from '../../src/config/settings.ts';
import { anchorOf, code, codeBlock, fromHelpText, page, splitFirstSentence, table } from './markdown.ts';

export async function commandsPage(): Promise<string> {
  const modules = await Promise.all(Object.values(commands).map(({ load }) => load()));
  const specs = modules.flatMap((module) => ('actions' in module ? Object.values(module.actions) : [module])).map(({ spec }) => spec);
  return page(
    'Commands',
    'This page describes every `starling` command and its options. You can read the same text in your terminal:',
    codeBlock('sh', 'npx starling backup --help'),
    table(
      ['Command', 'Purpose'],
      specs.map(({ name, summary }) => [`[${code(name)}](#${anchorOf(name)})`, fromHelpText(splitFirstSentence(summary)[0])]),
    ),
    '## Common behavior',
    'Results go to standard output. Progress and logs go to standard error.',
    'Administrative commands connect to the running server through a socket in its data directory, so run them as the same operating system user and with the same `--data`. If no server is running, they start a temporary node that does not serve HTTP.',
    table(
      ['Exit code', 'Meaning'],
      [
        ['0', 'The command succeeded.'],
        ['1', 'The command failed, or a check found a problem.'],
        ['2', 'The arguments or settings are invalid.'],
        ['130', 'The command was interrupted.'],
      ],
    ),
    ...specs.flatMap(commandSection),
  );
}

/** Most commands accept these settings, so the page links to their descriptions instead of repeating them. */
const commonSettings: ReadonlySet<SettingName> = new Set([...systemSettings.settings, ...systemSettings.environment]);

function commandSection(spec: CommandSpec): string[] {
  const { name, summary, positionals = [], environment = [], notes = [] } = spec;
  const isCommon = (setting: SettingName) => name !== 'start' && commonSettings.has(setting) && !spec.settingDescriptions?.[setting];
  const options = [...optionsOf(spec)].filter(([flag, { setting }]) => flag !== 'help' && !(setting && isCommon(setting)));
  const common = [...(spec.settings ?? []), ...environment].filter(isCommon).map((setting) => labelOf(settings[setting]));
  return [
    `## ${name}`,
    fromHelpText(summary),
    codeBlock('text', usageOf(spec)),
    table(
      ['Argument or option', 'Description'],
      [
        ...positionals.map((positional) => row(positional.name, positional.description)),
        ...options.map(([flag, { placeholder = '', description }]) => row(`--${flag} ${placeholder}`.trim(), description)),
      ],
    ),
    table(
      ['Environment variable', 'Description'],
      environment
        .filter((setting) => !isCommon(setting))
        .map((setting) => row(settings[setting].environment, describeSetting(spec, setting))),
    ),
    ...notes.map(fromHelpText),
    common.length > 0 ? `The command also accepts these [settings](settings.md): ${common.join(', ')}.` : '',
  ];
}

const row = (name: string, description: string) => [code(name), fromHelpText(description)];

const labelOf = ({ flag, environment }: Setting) => code(flag === undefined ? environment : `--${flag}`);
