import { withOptionNames } from '../../src/config/options.ts';
import { logEngines, settings, type Setting, type SettingName } from '../../src/config/settings.ts';
import { logLevels } from '../../src/platform/logger.ts';
import { capitalize } from '../reference/markdown.ts';

/** The settings whose defaults differ from those of `starling start`. */
const embeddedDescriptions: Partial<Record<SettingName, string>> = {
  port: 'HTTP port to listen on (default 0, which picks a free port)',
  logLevel: `minimum level of the JSON log on standard error: ${logLevels.join(', ')} (default warn)`,
  cores: 'number of CPU cores to use. With 3 or more, projections and gateways run in child processes (default 1)',
};

/** The type of `startStarling`'s options. */
export function settingTypes(): string {
  const properties = Object.entries<Setting>(settings).flatMap(([name, setting]) => {
    const description = withOptionNames(embeddedDescriptions[name as SettingName] ?? setting.description);
    return [`  /** ${capitalize(description)}. */`, `  readonly ${name}?: ${typeOf(setting)} | undefined;`];
  });
  return [
    '// Generated from src/config/settings.ts by `npm run generate`. Do not edit.',
    '',
    '/** The options of `startStarling`. You can pass an array wherever a setting is comma-separated. */',
    'export interface StarlingSettings {',
    ...properties,
    '}',
    '',
  ].join('\n');
}

function typeOf({ placeholder, description }: Setting): string {
  if (placeholder === undefined) return 'boolean';
  if (placeholder === 'ENGINE') return logEngines.map((engine) => `'${engine}'`).join(' | ');
  if (['PORT', 'NUMBER', 'SECONDS', 'DAYS', 'MB'].includes(placeholder)) return 'number';
  if (['FILE', 'DIR'].includes(placeholder)) return 'string | URL';
  return placeholder === 'LIST' || /\bcommas?\b/.test(description) ? 'string | readonly string[]' : 'string';
}
