import { badUserInput } from '../../gateway/errors.ts';
import { isStorable } from '../../actors/decider.ts';

/**
 * Refuses the character NUL and halves of surrogate pairs. PostgreSQL cannot store them, and they would be changed in silence.
 * @throws BAD_USER_INPUT
 */
export function checkStorable(text: string, what: string): void {
  if (!isStorable(text)) throw badUserInput(`"${what}" holds a character that no text can hold: NUL, or half of a surrogate pair.`);
}
