import { limits } from '../../../../config/limits.ts';
import { parseExternalId } from '../../../identity/external-users/external-id.ts';
import { parseRecord } from '../../../../platform/json.ts';
import { parseDate } from './dates.ts';

/** The users and channels whose rows are invalid. Such a row may have said that it is private. */
export interface InvalidRows {
  /** By external id, the row's `updatedAt` in milliseconds since the epoch, or 0 if it has no valid one. */
  readonly user: ReadonlyMap<string, number>;
  readonly channel: ReadonlyMap<string, number>;
  /** An invalid line may be a user's row, but does not say whose. */
  readonly hasUnknownUser: boolean;
}

/** `lines` are those that are not valid rows. They need not be valid JSON either. */
export function findInvalidRows(lines: readonly string[], now: number): InvalidRows {
  const found = { user: new Map<string, number>(), channel: new Map<string, number>(), hasUnknownUser: false };
  for (const line of lines) {
    const id = parseExternalId(readField(line, 'id') ?? '');
    const time = parseDate(readField(line, 'updatedAt') ?? '') ?? 0;
    const versions = mayBeUser(line) ? found.user : /channel|club|group/i.test(readField(line, 'type') ?? '') ? found.channel : undefined;
    if (id === undefined) found.hasUnknownUser ||= versions === found.user;
    else versions?.set(id, Math.max(versions.get(id) ?? 0, time > now + limits.migrationClockSkewMs ? 0 : time));
  }
  return found;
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
