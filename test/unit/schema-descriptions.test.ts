import { buildASTSchema, isEnumType, validateSchema } from 'graphql';
import { expect, test } from 'vitest';
import { internalErrorCode } from '../../scripts/reference/errors.ts';
import { commonErrorCodes, errorCodesIn, operations, types } from '../../scripts/reference/schema.ts';
import { readExecutableSchema } from '../../src/api/graphql/schema-text.ts';
import { errorCodes } from '../../src/gateway/errors.ts';
import { recordErrors } from '../../src/network/content/records/errors.ts';
import { userErrorMessages } from '../../src/network/errors.ts';

const userErrorCodes = Object.keys(userErrorMessages);
// Only the operations of an extension return record errors.
const documentedCodes = [...Object.keys(recordErrors), ...commonErrorCodes, ...operations.flatMap(({ errors }) => errorCodesIn(errors))];

test('the schema is valid, which a gateway assumes', () => {
  expect(validateSchema(buildASTSchema(readExecutableSchema()))).toEqual([]);
});

test('every operation states its purpose, who can use it and its errors', () => {
  for (const { name, purpose, access, errors } of operations) {
    expect.soft(purpose, name).toMatch(/^[A-Z].+\.$/s);
    expect
      .soft(access, name)
      .toMatch(
        /^(?:anyone|server keys|logged-in users|suspended users|moderators and operators|operators|(?:logged-in users|moderators, operators|operators) and server keys)\./,
      );
    if (errorCodesIn(errors).length === 0) expect.soft(errors, name).toBe('only the common errors.');
  }
});

test('every error code that an operation lists exists', () => {
  expect(documentedCodes.filter((code) => !errorCodes.includes(code) && !userErrorCodes.includes(code))).toEqual([]);
});

test('every user error code is listed by an operation', () => {
  expect(userErrorCodes.filter((code) => !documentedCodes.includes(code))).toEqual([internalErrorCode]);
});

test('every type and enum value has a description', () => {
  const definitions = [...types, ...types.filter(isEnumType).flatMap((type) => type.getValues())];
  expect(definitions.filter(({ description }) => !description).map(({ name }) => name)).toEqual([]);
});
