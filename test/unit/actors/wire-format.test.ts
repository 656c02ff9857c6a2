import { fc } from '../../support/fast-check.ts';
import { describe, expect, test } from 'vitest';
import {
  replyMessage,
  commandMessage,
  newestFormat,
  readReplyMessage,
  readCommandMessage,
  type CommandReply,
} from '../../../src/actors/messages.ts';
import { oldestSupported } from '../../../src/actors/cluster/oldest-supported.ts';
import { fingerprintOf, isStorable, type Command } from '../../../src/actors/decider.ts';
import type { CommandId } from '../../../src/events/ids.ts';
import { limits } from '../../../src/config/limits.ts';
import { ann, bob, post1, post2, registerAnn } from '../../support/given.ts';
import { decider } from '../../../src/network/commands.ts';

const inReplyTo = { postId: post2, authorId: bob };
const commands: Command[] = [
  registerAnn,
  { type: 'FollowUser', followeeId: bob },
  { type: 'UnfollowUser', followeeId: bob },
  { type: 'CreatePost', postId: post1, text: 'naïve 👍' },
  { type: 'CreatePost', postId: post1, text: '', inReplyTo },
  { type: 'CreatePost', postId: post1, text: 'late', inReplyTo: { postId: post2 } },
  { type: 'DeletePost', postId: post1, authorId: ann },
];
const envelope = (command: Command) => ({
  userId: ann,
  commandId: 'c1' as CommandId,
  clientChose: true,
  deadline: { monotonicMs: 1.5, wallMs: 2 },
  command,
});
/** Simulates serialization over the network. */
const sent = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

test.each<Command>([
  ...commands,
  { type: 'ChangePassword', passwordHash: '$new' },
  { type: 'ChangePassword', passwordHash: '$new', byOperator: true },
  { type: 'ChangePassword', passwordHash: '$new', keptSession: 'x'.repeat(43) },
  { type: 'RecordOrigin', digest: 'a'.repeat(43) },
  { type: 'EndSession', sessionId: 'a'.repeat(43) },
  { type: 'EndSessions' },
  { type: 'DeleteAccount' },
  { type: 'DeleteAccount', byOperator: true },
  { type: 'SuspendAccount', byOperator: true },
  { type: 'RestoreAccount', byOperator: true },
  { type: 'DeletePost', postId: post1, authorId: ann, byOperator: true },
])('$type round-trips', (command) => {
  expect(readCommandMessage(sent(commandMessage([envelope(command)], decider)), decider)).toEqual([envelope(command)]);
});

test("a user's commands round-trip in one message, in order", () => {
  const [first, ...others] = commands.map((command, n) => ({ ...envelope(command), commandId: `c${n}` as CommandId }));
  const message = sent(commandMessage([first!, ...others], decider));
  expect(readCommandMessage(message, decider)).toEqual([first, ...others]);
  const body = message.body as { commands: unknown[] };
  for (const invalid of [[], 'x', [...body.commands, { command: null }], Array(limits.commandsTogetherMax + 1).fill(body.commands[1])]) {
    expect(readCommandMessage({ ...message, body: { ...body, commands: invalid } }, decider)).toBe('malformed');
  }
  expect(readCommandMessage({ ...message, body: { ...body, userId: 'x' } }, decider)).toBe('malformed');
});

describe('the previous release', () => {
  const whole = envelope({ type: 'FollowUser', followeeId: bob });
  const { userId, deadline, ...one } = whole;
  const body = { userId, deadline, commands: [one] };

  test('receives its own format, which unsupported nodes refuse', () => {
    expect(commandMessage([whole], decider)).toEqual({ type: 'Command', format: oldestSupported.messages, body });
  });

  test('may send a command in an older format', () => {
    expect(readCommandMessage({ type: 'Command', format: oldestSupported.messages - 1, body }, decider)).toEqual([whole]);
  });
});

test('a command can require a newer format for some of its fields', () => {
  const next = newestFormat(decider.formats) + 1;
  const requiredFormat = (command: Command) => ('byOperator' in command ? next : undefined);
  const definitions = new Map(decider.definitions).set('DeleteAccount', { ...decider.definitions.get('DeleteAccount')!, requiredFormat });
  const formatOf = (command: Command) => commandMessage([envelope(command)], { ...decider, definitions }).format;
  expect(formatOf({ type: 'DeleteAccount' })).toBe(oldestSupported.messages);
  expect(formatOf({ type: 'DeleteAccount', byOperator: true })).toBe(next);
});

test('a message uses the format of its newest command, which older nodes reject', () => {
  const formats = { ...decider.formats, DeletePost: newestFormat(decider.formats) + 1 };
  const [known, unknown] = [envelope(commands[1]!), envelope(commands.at(-1)!)];
  expect(commandMessage([known], { ...decider, formats }).format).toBe(oldestSupported.messages);
  const message = commandMessage([known, unknown], { ...decider, formats });
  expect(message.format).toBe(newestFormat(formats));
  expect(readCommandMessage(message, { ...decider, formats })).toEqual([known, unknown]);
  expect(readCommandMessage(message, decider)).toBe('newer-format');
});

describe('parsing an envelope', () => {
  const read = (body: unknown) =>
    readCommandMessage({ type: 'Command', format: 3, body: { ...(body as object), commands: [body] } }, decider);
  const invalid: [string, (body: Record<string, unknown>) => unknown][] = [
    ['a non-object', () => 'x'],
    ['a missing user id', (body) => ({ ...body, userId: undefined })],
    ['an uppercase user id', (body) => ({ ...body, userId: ann.toUpperCase() })],
    ['an empty command id', (body) => ({ ...body, commandId: '' })],
    ['an overlong command id', (body) => ({ ...body, commandId: 'x'.repeat(101) })],
    ['a command id with a line break', (body) => ({ ...body, commandId: 'a\nb' })],
    ['a string as the deadline', (body) => ({ ...body, deadline: 'tomorrow' })],
    ['an infinite deadline', (body) => ({ ...body, deadline: { monotonicMs: Infinity, wallMs: 1 } })],
    ['a deadline without a wall clock time', (body) => ({ ...body, deadline: { monotonicMs: 1 } })],
    ['a missing command', (body) => ({ ...body, command: null })],
    ['an unknown command type', (body) => ({ ...body, command: { type: 'toString' } })],
    ['a post id that is not a UUIDv7', (body) => ({ ...body, command: { type: 'CreatePost', postId: ann, text: 'x' } })],
    ['text that is not a string', (body) => ({ ...body, command: { type: 'CreatePost', postId: post1, text: 7 } })],
    ['text with a NUL', (body) => ({ ...body, command: { type: 'CreatePost', postId: post1, text: 'a\0b' } })],
    ['text with a lone surrogate', (body) => ({ ...body, command: { type: 'CreatePost', postId: post1, text: 'a\ud800b' } })],
    [
      'a parent without a post id',
      (body) => ({ ...body, command: { type: 'CreatePost', postId: post1, text: 'x', inReplyTo: { authorId: bob } } }),
    ],
    [
      'a parent with an invalid author id',
      (body) => ({ ...body, command: { type: 'CreatePost', postId: post1, text: 'x', inReplyTo: { postId: post2, authorId: 'bob' } } }),
    ],
    ['a non-boolean clientChose', (body) => ({ ...body, clientChose: 'yes' })],
    ['an invalid followee id', (body) => ({ ...body, command: { type: 'FollowUser', followeeId: 'bob' } })],
    ['a deletion without an author', (body) => ({ ...body, command: { type: 'DeletePost', postId: post1 } })],
    ['an invalid handle', (body) => ({ ...body, command: { ...registerAnn, handle: 'no handle' } })],
    ['a missing name', (body) => ({ ...body, command: { ...registerAnn, name: undefined } })],
    ['an empty password hash', (body) => ({ ...body, command: { ...registerAnn, passwordHash: '' } })],
    ['an overlong password hash', (body) => ({ ...body, command: { ...registerAnn, passwordHash: 'x'.repeat(5_000) } })],
    ['an overlong name', (body) => ({ ...body, command: { ...registerAnn, name: 'x'.repeat(5_000) } })],
  ];
  test.each(invalid)('rejects %s', (_what, corrupt) => {
    expect(read(corrupt(envelope({ type: 'FollowUser', followeeId: bob })))).toBe('malformed');
  });

  test('never throws', async () => {
    await fc.assert(fc.property(fc.anything(), (body) => void read(body)));
  });

  test('drops unknown fields', () => {
    const body = { ...envelope({ type: 'FollowUser', followeeId: bob, admin: true } as unknown as Command), extra: 1 };
    expect(read(body)).toEqual([envelope({ type: 'FollowUser', followeeId: bob })]);
  });
});

test.each<CommandReply>([
  { outcome: 'accepted', position: { logId: 'x' as never, commit: 1, index: 0 }, repeated: true, postId: post1 },
  { outcome: 'rejected', rejection: 'post-empty' },
  { outcome: 'overloaded', retryAfterMs: 5 },
  { outcome: 'unavailable', reason: 'stopping' },
  { outcome: 'unknown' },
])('a reply round-trips: $outcome', (reply) => {
  expect(readReplyMessage(sent(replyMessage([reply, reply], 3)), decider)).toEqual([reply, reply]);
});

test('an unrecognized reply is malformed', () => {
  for (const body of [null, 'x', {}, { outcome: 'perhaps' }, { outcome: 'rejected', rejection: 'too-late' }, { outcome: 'accepted' }]) {
    expect(readReplyMessage({ type: 'Answer', format: 3, body: [body] }, decider)).toBe('malformed');
    expect(readReplyMessage({ type: 'Answer', format: 3, body }, decider)).toBe('malformed');
  }
});

test('emoji, accents and line breaks can be stored', () => {
  expect(isStorable('👨‍👩‍👧 e\u0301\n')).toBe(true);
});

describe('a fingerprint', () => {
  test('differs between different commands', () => {
    const distinct: Command[] = [
      ...commands,
      { type: 'FollowUser', followeeId: ann },
      { type: 'CreatePost', postId: post1, text: 'naïve' },
      { type: 'DeletePost', postId: post2, authorId: ann },
    ];
    expect(new Set(distinct.map((command) => fingerprintOf(command, decider))).size).toBe(distinct.length);
  });

  test('excludes secrets, generated ids and looked-up data about other users', () => {
    expect(fingerprintOf({ ...registerAnn, passwordHash: 'other' } as Command, decider)).toBe(fingerprintOf(registerAnn, decider));
    const reply = { type: 'CreatePost', text: 'x', inReplyTo } as const;
    expect(fingerprintOf({ ...reply, postId: post1 }, decider)).toBe(
      fingerprintOf({ ...reply, postId: post2, inReplyTo: { ...inReplyTo, authorId: ann } }, decider),
    );
  });

  test('never changes, because the log stores it', () => {
    expect(commands.map((command) => fingerprintOf(command, decider))).toEqual([
      '83lv_6AVPg4',
      'NZym1bilOky',
      'z3MXWcaS6W5',
      'GlAWbeA2wSl',
      'EzlOfhzhhX9',
      'wsBD85Xguef',
      'vwBzfThOAsF',
    ]);
  });
});
