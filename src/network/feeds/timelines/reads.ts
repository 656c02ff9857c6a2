import { comparePositions } from '../../../events/position.ts';
import type { Position } from '../../../events/position.ts';

/** The read model had applied all of them. If it is behind them now, a crash of the database took rows back: a missing one is not gone. */
export function checkNotBehind(position: Position | null, items: readonly { readonly position: Position }[]): void {
  const behind = items.some((item) => position === null || comparePositions(position, item.position) < 0);
  if (behind) throw new Error('the read model has lost what it had shown');
}
