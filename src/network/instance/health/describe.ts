import { limits } from '../../../config/limits.ts';
import type { Dependency, DependencyFailure } from './table.ts';

const names: Readonly<Record<Dependency, string>> = {
  mail: 'mail delivery',
  push: 'Web Push delivery',
  storage: 'media storage',
  'identity-provider': 'the identity provider',
  webhook: 'webhook delivery',
};

/** One line of `starling status`. */
export function describeFailure({ dependency, part, reason, since, lastFailedAt }: DependencyFailure): string {
  const when = since === lastFailedAt ? `failed at ${since}` : `has been failing since ${since}, most recently at ${lastFailedAt}`;
  return `${names[dependency]}${part && ` (${part})`} ${when}: ${reason}`;
}

/** Another system wrote this text, and it ends up in a terminal: reduce it to one short line without control characters. */
export function printableReason(reason: string): string {
  const line = reason.replace(/[\p{C}\s]+/gu, ' ').trim();
  return line.length > limits.dependencyReasonLengthMax ? `${line.slice(0, limits.dependencyReasonLengthMax)}…` : line;
}
