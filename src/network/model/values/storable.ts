import { badUserInput } from '../../../gateway/errors.ts';
import { isStorable } from '../../../actors/decider.ts';

/**
 * Rejects NUL and unpaired surrogates. PostgreSQL cannot store them, so the text would be altered silently.
 * @throws BAD_USER_INPUT
 */
export function checkStorable(text: string, field: string): void {
  if (!isStorable(text)) throw badUserInput(`"${field}" contains an invalid character: NUL or an unpaired surrogate.`);
}
