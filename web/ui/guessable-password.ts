// Rate limits leave an attacker few guesses, so it is enough to refuse what anyone would try first. The APIs accept these passwords, because
// existing programs may use them.

const commonWords = `password passwort contraseña contrasena motdepasse pass admin administrator welcome letmein changeme secret test
  iloveyou sunshine princess football baseball superman starwars whatever trustno computer internet monkey dragon master hello starling`.split(
  /\s+/,
);

const sequences = [
  '01234567890123456789',
  '12345678910',
  'abcdefghijklmnopqrstuvwxyz',
  'qwertyuiopasdfghjklzxcvbnm',
  'qwertzuiop',
  'azertyuiop',
  '1q2w3e4r5t6y',
  '1qaz2wsx3edc',
].flatMap((keys) => [keys, keys.split('').toReversed().join('')]);

/** `names` are words that an attacker knows, such as the username and the site's name. */
export function isGuessable(password: string, names: readonly string[]): boolean {
  const words = new Set([...commonWords, ...names].map(simplify));
  const isObvious = (text: string) => text !== '' && (words.has(simplify(text)) || sequences.some((keys) => keys.includes(text)));
  const whole = password.toLowerCase();
  const unit = /^(.+?)\1+$/.exec(whole)?.[1];
  // People append a year, "123" or "!" to satisfy password rules.
  const stems = [0, 1, 2, 3, 4, 5, 6].map((length) => whole.replace(new RegExp(`[\\d!?.@#_-]{${length}}$`), ''));
  return stems.some(isObvious) || (unit !== undefined && (unit.length <= 4 || isObvious(unit)));
}

const simplify = (text: string) => text.toLowerCase().replaceAll(' ', '').replaceAll('@', 'a').replaceAll('0', 'o').replaceAll('$', 's');
