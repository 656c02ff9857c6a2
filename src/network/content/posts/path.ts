import { unescape } from 'node:querystring';
import type { LogId } from '../../../events/ids.ts';
import { parseNumericId, type Position } from '../../../events/position.ts';

/** Parses `/@HANDLE/NUMBER`. Browsers percent-encode some characters of remote handles. */
export function parsePostPath(path: string, logId: LogId): { readonly handle: string; readonly position: Position } | undefined {
  const [, handle = '', number = ''] = /^\/@([^/]+)\/(\d+)$/.exec(path) ?? [];
  const position = parseNumericId(logId, number);
  return position && { handle: unescape(handle).toLowerCase(), position };
}
