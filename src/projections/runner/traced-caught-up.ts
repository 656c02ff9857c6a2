import { comparePositions, type Position } from '../../events/position.ts';
import { activeSpan, inSpan } from '../../platform/tracing/active-span.ts';
import type { Span, Tracer } from '../../platform/tracing/tracer.ts';
import type { ProjectionName } from '../projection.ts';
import type { CaughtUp } from './caught-up.ts';

/** Records a span whenever a request has to wait for a projection. */
export function traceCaughtUp(caughtUp: CaughtUp, tracer: Tracer | undefined): CaughtUp {
  if (tracer === undefined) return caughtUp;

  function startWait(parent: Span, projections: readonly ProjectionName[], position: Position): Span | undefined {
    const behind = projections.filter((projection) => {
      const reached = caughtUp.positions?.get(projection);
      return reached === undefined || comparePositions(reached, position) < 0;
    });
    if (behind.length === 0) return undefined;
    const attributes = { 'starling.projection': behind.join(','), 'starling.commit': position.commit };
    return parent.startChild('wait for projection', { attributes });
  }

  const overrides: Pick<CaughtUp, 'waitFor'> = {
    waitFor(projections, position, timeoutMs, isLowPriority) {
      const parent = timeoutMs > 0 ? activeSpan() : undefined;
      const wait = () => caughtUp.waitFor(projections, position, timeoutMs, isLowPriority);
      return inSpan(parent && startWait(parent, projections, position), wait, (span, hasReached) => {
        if (!hasReached) span.fail('NOT_CAUGHT_UP');
      });
    },
  };
  // Inherit instead of copying, because `caughtUp` has fields that change.
  return Object.setPrototypeOf(overrides, caughtUp) as CaughtUp;
}
