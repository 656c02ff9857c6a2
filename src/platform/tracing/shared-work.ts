import { activeSpan, withSpan } from './active-span.ts';
import type { Span } from './tracer.ts';

/** Collects the traced requests that wait for one batch. Otherwise the batch would appear only in the trace that scheduled it. */
export class SharedWork {
  #spans: Set<Span> | undefined;

  /** Adds the current request to the next batch. */
  join(): void {
    const span = activeSpan();
    if (span !== undefined) (this.#spans ??= new Set()).add(span);
  }

  /** Runs a batch on behalf of the requests that have joined since the previous one. */
  run<T>(work: () => T): T {
    const spans = this.#spans;
    this.#spans = undefined;
    return withSpan(spans && combineSpans([...spans]), work);
  }
}

/** Combines the spans of requests that share some work, so that the work appears in each of their traces. */
export function combineSpans(candidates: readonly (Span | undefined)[]): Span | undefined {
  const spans = candidates.filter((span) => span !== undefined);
  if (spans.length <= 1) return spans[0];
  return {
    traceparent: spans[0]!.traceparent,
    startChild: (name, options) => combineSpans(spans.map((span) => span.startChild(name, options))),
    enter: (work) => work(),
    set: (attributes) => spans.forEach((span) => span.set(attributes)),
    fail: (type) => spans.forEach((span) => span.fail(type)),
    end: (endedAt) => spans.forEach((span) => span.end(endedAt)),
  };
}
