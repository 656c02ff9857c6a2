import { afterAll, beforeAll, expect, test } from 'vitest';
import { startSystem, type System } from '../../../integration/gateway/system.ts';

let system: System;
beforeAll(async () => (system = await startSystem()));
afterAll(() => system?.stop());

const update = `mutation ($input: UpdateProfileInput!) {
  updateProfile(input: $input) { user { handle name bio } position commandId userErrors { code field } } }`;

test('the name and bio can be changed independently, and are public', async () => {
  const { token } = await system.register('ada');
  const change = async (input: object) => (await system.gql(update, { input }, token)).updateProfile;
  expect(await change({ name: ' Ada Lovelace ', commandId: 'first' })).toEqual({
    user: { handle: 'ada', name: 'Ada Lovelace', bio: '' },
    position: expect.any(String),
    commandId: 'first',
    userErrors: [],
  });
  expect((await change({ bio: 'Writes notes.\n\nAnd programs.' })).user).toEqual({
    handle: 'ada',
    name: 'Ada Lovelace',
    bio: 'Writes notes.\n\nAnd programs.',
  });
  // Retrying the first command does not undo the later change.
  expect((await change({ name: ' Ada Lovelace ', commandId: 'first' })).user.bio).toBe('Writes notes.\n\nAnd programs.');
  expect((await change({ name: 'Countess', commandId: 'first' })).userErrors).toEqual([
    { code: 'command-id-reused', field: ['input', 'commandId'] },
  ]);
  expect((await change({ name: '  ', bio: '' })).user).toEqual({ handle: 'ada', name: 'ada', bio: '' });
  expect(await system.gql('{ user(handle: "ada") { name bio } }')).toEqual({ user: { name: 'ada', bio: '' } });
});

test.each([
  [{ name: 'n'.repeat(51) }, 'The name can have at most 50 characters.'],
  [{ name: 'two\nlines' }, 'The name cannot contain line breaks or control characters.'],
  [{ bio: 'b'.repeat(501) }, 'Your bio can have at most 500 characters.'],
  [{ bio: 'nul \0' }, '"bio" contains an invalid character: NUL or an unpaired surrogate.'],
])('rejects an invalid name or bio (case %#)', async (input, message) => {
  const { token } = await system.register(`refused_${Object.values(input)[0]!.length}`);
  const { errors } = await system.request(update, { input }, token);
  expect(errors).toMatchObject([{ message, extensions: { code: 'BAD_USER_INPUT' } }]);
});

test('the bio limit counts graphemes, not code points', async () => {
  const { token } = await system.register('family');
  const bio = '👩‍👩‍👧'.repeat(400);
  expect((await system.gql(update, { input: { bio } }, token)).updateProfile.user.bio).toBe(bio);
});

test('updating a profile requires a login', async () => {
  const { errors } = await system.request(update, { input: { name: 'Nobody' } });
  expect(errors).toMatchObject([{ extensions: { code: 'UNAUTHENTICATED' } }]);
});
