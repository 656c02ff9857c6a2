import type { Arguments } from './arguments.ts';
import { UsageError } from '../../config/usage-error.ts';

/**
 * Parses an integer option and checks its range.
 * @throws {UsageError}
 */
export function wholeNumber(args: Arguments, name: string, fallback: number, min: number, max: number): number {
  const text = args.text[name];
  if (text === undefined) return fallback;
  const value = /^\d{1,10}$/.test(text) ? Number(text) : Number.NaN;
  if (!(value >= min && value <= max)) throw new UsageError(`--${name}: "${text}" is not a whole number from ${min} to ${max}`);
  return value;
}
