import { parseExternalId } from '../../identity/external-users/external-id.ts';
import { parseRecord } from '../../../platform/json.ts';

/** The users whose rows are invalid. Such a row may have said that the account is private. */
export interface InvalidUsers {
  readonly ids: ReadonlySet<string>;
  /** An invalid line may be a user's row, but does not say whose. */
  readonly hasUnknown: boolean;
}

/** `lines` are those that are not valid rows. They need not be valid JSON either. */
export function findInvalidUsers(lines: readonly string[]): InvalidUsers {
  const ids = lines.filter((line) => mayBeUser(line)).map((line) => parseExternalId(readField(line, 'id') ?? ''));
  return { ids: new Set(ids.filter((id) => id !== undefined)), hasUnknown: ids.includes(undefined) };
}

function mayBeUser(line: string): boolean {
  const type = readField(line, 'type');
  if (type !== undefined) return /user|account|member|profile/i.test(type);
  return ['author', 'follower', 'post'].every((name) => readField(line, name) === undefined);
}

function readField(line: string, name: string): string | undefined {
  const record = parseRecord(line);
  // In damaged JSON, a field after the first nested object could belong to that object.
  const pattern = new RegExp(String.raw`^[^{]*\{[^{]*?"${name}"\s*:\s*(?:"([^"\\]*)"|(\d+)\s*[,}])`);
  const value = record ? record[name] : pattern.exec(line)?.slice(1).join('');
  return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
}
