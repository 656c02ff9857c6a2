import { acceptDifference } from './changes.mjs';
import type { Outcome, Step } from './steps.ts';

/** Puts the recorded value back wherever changes.mjs accepts today's. */
export function withoutAcceptedDifferences(set: string, step: Step, outcome: Outcome): Outcome {
  function restore(expected: unknown, actual: unknown, path: string): unknown {
    const hasOtherLength = Array.isArray(expected) && Array.isArray(actual) && expected.length !== actual.length;
    if (!isObject(expected) || !isObject(actual) || hasOtherLength)
      return expected !== actual && acceptDifference(set, step.name, path, expected, actual) ? expected : actual;
    const restored = Object.entries(expected).map(([key, value]) => [key, restore(value, actual[key], `${path}.${key}`)] as const);
    return Array.isArray(actual) ? restored.map(([, value]) => value) : { ...actual, ...Object.fromEntries(restored) };
  }
  return 'answer' in outcome ? { answer: restore(step.answer, outcome.answer, '') } : outcome;
}

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;
