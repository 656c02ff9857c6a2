import { serverTexts } from '../../../src/i18n/server-message.ts';
import { lengthMessageIds } from '../../../src/network/model/values/length-message.ts';

/** Returns the lines of `message-ids.txt` for the current code: each id with its parameters. */
export function describeMessageIds(): string[] {
  const unshown = (id: string) => (lengthMessageIds.some((each) => each === id) ? ['{bytes}'] : []);
  return Object.entries(serverTexts)
    .map(([id, { en }]) => [id, ...[...(en.match(/\{\w+\}/g) ?? []), ...unshown(id)].toSorted()].join(' '))
    .toSorted();
}
