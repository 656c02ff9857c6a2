/** Characters of a handle. Never `i` with `u`: that takes the Kelvin sign for a k. */
const handle = /^[A-Za-z0-9_]{1,30}$/;

/** Longer texts are no handles. To look for what stands around them takes time with the square of their length. */
const typedLengthMax = 100;

/** What phones add: spaces, and marks for the direction of text that nobody sees. */
const around = /^[\p{White_Space}\p{Default_Ignorable_Code_Point}]+|[\p{White_Space}\p{Default_Ignorable_Code_Point}]+$/gu;

/** Letters of Japanese keyboards. */
const wide = /[\uff01-\uff5e]/g;

/** Who is meant by a name as people type and paste it, also from a profile, where it stands behind an @: the handle as it is stored. */
export function handleMeantBy(typed: string): string | undefined {
  if (typed.length > typedLengthMax) return undefined;
  const plain = typed
    .replaceAll(around, '')
    .replaceAll(wide, (letter) => letter.normalize('NFKC'))
    .replace(/^@/, '');
  return handle.test(plain) ? plain.toLowerCase() : undefined;
}
