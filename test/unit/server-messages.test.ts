import { expect, test } from 'vitest';
import { apiError } from '../../src/gateway/errors.ts';
import { serverMessage, serverTexts } from '../../src/i18n/server-message.ts';
import { describeUserError, userErrorMessages } from '../../src/network/errors.ts';
import type { UserErrorCode } from '../../src/network/model/user-errors.ts';
import { describeMessageIds } from '../released/formats/message-ids.ts';
import { readPage } from '../support/page-links.ts';
import { lengthMessage } from '../../src/network/model/values/length-message.ts';

test('an error carries its English message, its id and its parameters', () => {
  const error = apiError('BAD_USER_INPUT', serverMessage('error.fieldTooLong', { field: '{max}$&', max: 5_000 }));
  expect(error.toJSON()).toEqual({
    message: '"{max}$&" can have at most 5000 characters.',
    extensions: {
      code: 'BAD_USER_INPUT',
      messageId: 'error.fieldTooLong',
      messageParameters: [
        { name: 'field', value: '{max}$&' },
        { name: 'max', value: '5000' },
      ],
    },
  });
});

test('every user error that the website can receive has a message id', () => {
  const developerOnly =
    /^external-id|^post-(id-taken|held)$|^already-linked$|track|source|record|^post-rejected$|command-id|-self$|^not-the-author$|^cannot-pin-others$/;
  const codes = Object.keys(userErrorMessages) as UserErrorCode[];
  expect(codes.filter((code) => !developerOnly.test(code) && !describeUserError({ code }).messageId)).toEqual([]);
});

test.for(['OVERLOADED', 'RATE_LIMITED', 'TIMEOUT', 'NOT_CAUGHT_UP', 'INTERNAL', 'FORBIDDEN', 'UNAUTHENTICATED'] as const)(
  '%s has a message id',
  (code) => {
    expect(Object.keys(serverTexts)).toContain(apiError(code).extensions['messageId']);
  },
);

test('published message ids keep their names and parameters, because clients translate by them', () => {
  const current = describeMessageIds();
  const published = readPage('test/released/message-ids.txt').trim().split('\n');
  expect(published.filter((line) => !current.includes(line))).toEqual([]);
});

test('a length error names bytes only when they are the cause, and always carries both limits', () => {
  const describe = (text: string) => lengthMessage('error.nameTooLong', { max: 5, bytes: 20 }, text);
  const messageParameters = [
    { name: 'max', value: '5' },
    { name: 'bytes', value: '20' },
  ];
  for (const text of ['abcdef', 'a'.repeat(30)])
    expect(describe(text)).toEqual({
      message: 'The name can have at most 5 characters.',
      messageId: 'error.nameTooLong',
      messageParameters,
    });
  expect(describe('🇩🇪🇫🇷🇯🇵')).toEqual({ message: expect.stringContaining('20 bytes'), messageId: 'error.tooManyBytes', messageParameters });
});
