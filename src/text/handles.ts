/** Do not use the flags `i` and `u` together here: they would match the Kelvin sign as a k. */
const handle = /^(?=.{1,30}$)\w+(?:\.\w+)*$/;

/** The name of the actor that represents the server itself. */
export const serverActorName = 'instance.actor';

/** Longer input is rejected early, because trimming it takes quadratic time. */
const inputLengthMax = 100;

/** The white space and invisible direction marks that phones add. */
const padding = /^[\p{White_Space}\p{Default_Ignorable_Code_Point}]+|[\p{White_Space}\p{Default_Ignorable_Code_Point}]+$/gu;

/** The full-width characters of Japanese keyboards. */
const fullWidth = /[\uff01-\uff5e]/g;

/** Converts a typed or pasted username, with or without "@", to the stored handle. Returns undefined if it is invalid. */
export function normalizeHandle(input: string): string | undefined {
  if (input.length > inputLengthMax) return undefined;
  const plain = input
    .replaceAll(padding, '')
    .replaceAll(fullWidth, (letter) => letter.normalize('NFKC'))
    .replace(/^@/, '');
  return handle.test(plain) && plain.toLowerCase() !== serverActorName ? plain.toLowerCase() : undefined;
}
