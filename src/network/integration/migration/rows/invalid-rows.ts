import { parseExternalId } from '../../../identity/external-users/external-id.ts';
import { parseRecord } from '../../../../platform/json.ts';

/** The ids of the users and channels whose rows are invalid. Such a row may have said that it is private. */
export interface InvalidRows {
  readonly users: ReadonlySet<string>;
  readonly channels: ReadonlySet<string>;
  /** An invalid line may be a user's row, but does not say whose. */
  readonly hasUnknownUser: boolean;
}

/** `lines` are those that are not valid rows. They need not be valid JSON either. */
export function findInvalidRows(lines: readonly string[]): InvalidRows {
  const idsOf = (isOfType: (line: string) => boolean) => lines.filter(isOfType).map((line) => parseExternalId(readField(line, 'id') ?? ''));
  const [users, channels] = [idsOf(mayBeUser), idsOf((line) => /channel|club|group/i.test(readField(line, 'type') ?? ''))];
  const known = (ids: readonly (string | undefined)[]) => new Set(ids.filter((id) => id !== undefined));
  return { users: known(users), channels: known(channels), hasUnknownUser: users.includes(undefined) };
}

function mayBeUser(line: string): boolean {
  const type = readField(line, 'type');
  if (type !== undefined) return /user|account|member(?!ship)|profile/i.test(type);
  return ['author', 'follower', 'blocker', 'channel', 'post'].every((name) => readField(line, name) === undefined);
}

function readField(line: string, name: string): string | undefined {
  const record = parseRecord(line);
  // In damaged JSON, a field after the first nested object could belong to that object.
  const pattern = new RegExp(String.raw`^[^{]*\{[^{]*?"${name}"\s*:\s*(?:"([^"\\]*)"|(\d+)\s*[,}])`);
  const value = record ? record[name] : pattern.exec(line)?.slice(1).join('');
  return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
}
