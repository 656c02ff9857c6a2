import type { Position } from '../../../../events/position.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';

/** Calls `onChange` whenever the viewer's filters or muted words change, until the signal aborts. */
export function watchFilterChanges(context: Context, signal: AbortSignal, onChange: (position: Position) => void): void {
  context.services.mutedWords.watch(viewerOf(context), signal, onChange);
}
