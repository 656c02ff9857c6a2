import { isSettingGiven } from '../../config/config.ts';
import { settings, type SettingName } from '../../config/settings.ts';
import type { SystemAddress } from '../../operations/log-copy/system-location.ts';

/** After a copy into a data directory, these variables still refer to the source. */
const sourceSettings: readonly SettingName[] = ['log', 'space', 'nats', 'database', 'media'];

/** Returns a command that starts the system from the shell in which this process was started. */
export function startCommand(address: SystemAddress, unwanted = sourceSettings): string {
  switch (address.engine) {
    case 'jetstream':
      return `starling start --log jetstream --space ${address.space}`;
    case 'cluster':
      return `starling cluster --data ${shellWord(address.directory)}`;
    case 'lmdb':
      return commandInDirectory('start', address.directory, unwanted);
  }
}

export function commandInDirectory(command: string, directory: string, unwanted = sourceSettings): string {
  const unset = unwanted.filter((name) => isSettingGiven(name)).map((name) => `-u ${settings[name].environment}`);
  return [...(unset.length > 0 ? ['env', ...unset] : []), 'starling', command, '--data', shellWord(directory)].join(' ');
}

export function shellWord(text: string): string {
  return /^[\w./:@+-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
