import { t } from '../../../base/texts.ts';

/** Translates a device name that the server stores in English, such as "Firefox on Windows". */
export function deviceName(device: string | null): string {
  if (device === null) return t('sessions.unknownDevice');
  const [, name = device, system] = /^(.+) on (\w+)$/.exec(device) ?? [];
  const program = name === 'Browser' ? t('sessions.browser') : name;
  return system === undefined ? program : t('sessions.device', { program, system });
}
