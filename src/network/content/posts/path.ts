import { unescape } from 'node:querystring';
import type { Position } from '../../../events/position.ts';
import type { NumericIds } from '../../../events/numeric-ids.ts';

/** Parses `/@HANDLE/NUMBER`. Browsers percent-encode some characters of remote handles. */
export function parsePostPath(path: string, numericIds: NumericIds): { readonly handle: string; readonly position: Position } | undefined {
  const [, handle = '', number = ''] = /^\/@([^/]+)\/(\d+)$/.exec(path) ?? [];
  const position = numericIds.parse(number);
  return position && { handle: unescape(handle).toLowerCase(), position };
}
