import { fileURLToPath } from 'node:url';
import { hint } from '../text/spelling-hint.ts';
import { ConfigError, type RawSettings } from './config.ts';
import { settings, type Setting, type SettingName } from './settings.ts';

// `startStarling` takes the settings as JavaScript values. They are converted to text, so that one parser validates them everywhere.

const isSettingName = (name: string): name is SettingName => Object.hasOwn(settings, name);

/** @throws {ConfigError} if a value has no text form. */
export function toRawSettings(options: object): RawSettings {
  const given = Object.entries(options).filter(([name, value]) => isSettingName(name) && !isUnset(value));
  return Object.fromEntries(given.map(([name, value]) => [name, toText(name, value)]));
}

export function unknownOptionWarnings(options: object): string[] {
  return Object.keys(options)
    .filter((name) => !isSettingName(name))
    .map((name) => `startStarling is ignoring the unknown option ${name}${hint(name, Object.keys(settings))}`);
}

/** Replaces the flags and environment variables that a text mentions with the names of their options. */
export function withOptionNames(text: string): string {
  const all = Object.entries<Setting>(settings);
  const optionOf = (word: string) => all.find(([, { flag, environment }]) => word === `--${flag}` || word === environment)?.[0];
  return text.replaceAll(/--[a-z-]+|\b[A-Z]+_[A-Z_]+/g, (word) => optionOf(word) ?? word);
}

const isUnset = (value: unknown): boolean => value === undefined || value === null || (Array.isArray(value) && value.length === 0);

function toText(name: string, value: unknown): string {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (value instanceof URL) return value.protocol === 'file:' ? fileURLToPath(value) : value.href;
  if (Array.isArray(value)) {
    const invalid = value.findIndex((item) => typeof item !== 'string');
    if (invalid >= 0) throw new ConfigError(`${name}[${invalid}]: expected a string, but got ${typeof value[invalid]}`);
    return value.join(',');
  }
  const { placeholder }: Setting = settings[name as SettingName];
  const expected = placeholder === 'FILE' ? 'the path or URL of a file' : 'a string, a number, a boolean or an array of strings';
  throw new ConfigError(`${name}: expected ${expected}, but got ${typeof value}`);
}
