import assert from 'node:assert/strict';

/** Tokens of characters that have no special meaning to NATS. */
const concrete = /^[\w-]+(\.[\w-]+)*$/;
const pattern = /^(\*|[\w-]+)(\.(\*|[\w-]+))*$/;

/** Validates a subject for sending: no wildcards or empty tokens. Subjects never come from user input, so an invalid one is a bug. */
export function assertSubject(subject: string): void {
  assert(concrete.test(subject), `not a subject: ${JSON.stringify(subject)}`);
}

/** Validates a subscription pattern, in which `*` matches one token. */
export function assertPattern(subject: string): void {
  assert(pattern.test(subject), `not a pattern of subjects: ${JSON.stringify(subject)}`);
}

export function matches(subjectPattern: string, subject: string): boolean {
  if (!subjectPattern.includes('*')) return subjectPattern === subject;
  const patternTokens = subjectPattern.split('.');
  const subjectTokens = subject.split('.');
  return (
    patternTokens.length === subjectTokens.length && patternTokens.every((token, index) => token === '*' || token === subjectTokens[index])
  );
}
