import { expect, test } from 'vitest';
import { isGuessable } from '../../../web/ui/guessable-password.ts';

const names = ['ada', 'Bird Club', ''];

test.each(['password', 'P@ssw0rd1!', '12345678', '87654321', 'qwerty123', 'aaaaaaaa', 'passwordpassword', 'ada123456', 'birdclub2026'])(
  'refuses %s',
  (password) => expect(isGuessable(password, names)).toBe(true),
);

test.each(['correct horse', 'my password is a heron', 'k3Vq9xTz', '8305172946', 'むくどりのむれがとぶ'])('accepts %s', (password) =>
  expect(isGuessable(password, names)).toBe(false),
);
