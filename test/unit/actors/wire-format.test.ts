import { fc } from '../../support/fast-check.ts';
import { describe, expect, test } from 'vitest';
import { replyMessage, commandMessage, newestFormat, readReplyMessage, readCommandMessage } from '../../../src/actors/messages.ts';
import type { Command } from '../../../src/actors/decider.ts';
import type { CommandReply, CommandEnvelope } from '../../../src/actors/messages.ts';
import { fingerprintOf, isStorable } from '../../../src/actors/decider.ts';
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
/** As over a wire. */
const sent = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

test.each(commands)('a $type arrives as it was sent', (command) => {
  expect(readCommandMessage(sent(commandMessage([envelope(command)], decider)), decider)).toEqual([envelope(command)]);
});

test.each<[Command, format: number]>([
  [{ type: 'ChangePassword', passwordHash: '$new' }, 4],
  [{ type: 'ChangePassword', passwordHash: '$new', byOperator: true }, 5],
  [{ type: 'ChangePassword', passwordHash: '$new', keptSession: 'x'.repeat(43) }, 5],
  [{ type: 'DeletePost', postId: post1, authorId: ann }, 3],
  [{ type: 'DeletePost', postId: post1, authorId: ann, byOperator: true }, 5],
  [{ type: 'EndSessions' }, 5],
  [{ type: 'DeleteAccount' }, 5],
  [{ type: 'DeleteAccount', byOperator: true }, 5],
  [{ type: 'SuspendAccount', byOperator: true }, 5],
  [{ type: 'RestoreAccount', byOperator: true }, 5],
])('%j travels in format %i', (command, format) => {
  const message = sent(commandMessage([envelope(command)], decider));
  expect(message.format).toBe(format);
  expect(readCommandMessage(message, decider)).toEqual([envelope(command)]);
});

test('several of one user arrive together, in their order', () => {
  const [first, ...others] = commands.map((command, n) => ({ ...envelope(command), commandId: `c${n}` as CommandId }));
  const message = sent(commandMessage([first!, ...others], decider));
  expect(readCommandMessage(message, decider)).toEqual([first, ...others]);
  const body = message.body as { commands: unknown[] };
  for (const spoilt of [[], 'x', [...body.commands, { command: null }], Array(limits.commandsTogetherMax + 1).fill(body.commands[1])]) {
    expect(readCommandMessage({ ...message, body: { ...body, commands: spoilt } }, decider)).toBe('malformed');
  }
  expect(readCommandMessage({ ...message, body: { ...body, userId: 'x' } }, decider)).toBe('malformed');
});

describe('a released version', () => {
  const { userId, deadline, ...one } = envelope({ type: 'FollowUser', followeeId: bob });

  test('is sent format 3, which it reads, with all the commands that it knows', () => {
    expect(commandMessage(commands.map(envelope) as [CommandEnvelope], decider)).toMatchObject({ type: 'Command', format: 3 });
    expect(commandMessage([envelope(one.command)], decider)).toEqual({
      type: 'Command',
      format: 3,
      body: { userId, deadline, commands: [one] },
    });
  });
});

test('a message with a new command has its format, which older readers refuse', () => {
  const formats = { ...decider.formats, DeletePost: newestFormat(decider.formats) + 1 };
  const [known, unknown] = [envelope(commands[1]!), envelope(commands.at(-1)!)];
  expect(commandMessage([known], { ...decider, formats }).format).toBe(3);
  const message = commandMessage([known, unknown], { ...decider, formats });
  expect(message.format).toBe(newestFormat(formats));
  expect(readCommandMessage(message, { ...decider, formats })).toEqual([known, unknown]);
  expect(readCommandMessage(message, decider)).toBe('newer-format');
});

describe('an envelope is malformed', () => {
  const read = (body: unknown) =>
    readCommandMessage({ type: 'Command', format: 3, body: { ...(body as object), commands: [body] } }, decider);
  const spoilt: [string, (body: Record<string, unknown>) => unknown][] = [
    ['that is no object', () => 'x'],
    ['without a user', (body) => ({ ...body, userId: undefined })],
    ['of a user id in capitals', (body) => ({ ...body, userId: ann.toUpperCase() })],
    ['with an empty command id', (body) => ({ ...body, commandId: '' })],
    ['with a command id that is too long', (body) => ({ ...body, commandId: 'x'.repeat(101) })],
    ['with a command id that breaks lines', (body) => ({ ...body, commandId: 'a\nb' })],
    ['with a deadline in words', (body) => ({ ...body, deadline: 'tomorrow' })],
    ['with no deadline at all', (body) => ({ ...body, deadline: { monotonicMs: Infinity, wallMs: 1 } })],
    ['with a deadline by one clock alone', (body) => ({ ...body, deadline: { monotonicMs: 1 } })],
    ['without its command', (body) => ({ ...body, command: null })],
    ['whose command has no such type', (body) => ({ ...body, command: { type: 'toString' } })],
    ['whose post is no UUIDv7', (body) => ({ ...body, command: { type: 'CreatePost', postId: ann, text: 'x' } })],
    ['whose text is no text', (body) => ({ ...body, command: { type: 'CreatePost', postId: post1, text: 7 } })],
    ['whose text has a NUL', (body) => ({ ...body, command: { type: 'CreatePost', postId: post1, text: 'a\0b' } })],
    ['whose text has half a surrogate pair', (body) => ({ ...body, command: { type: 'CreatePost', postId: post1, text: 'a\ud800b' } })],
    [
      'whose parent is incomplete',
      (body) => ({ ...body, command: { type: 'CreatePost', postId: post1, text: 'x', inReplyTo: { authorId: bob } } }),
    ],
    [
      'whose parent is nobody of ours',
      (body) => ({ ...body, command: { type: 'CreatePost', postId: post1, text: 'x', inReplyTo: { postId: post2, authorId: 'bob' } } }),
    ],
    ['that does not say who chose its id', (body) => ({ ...body, clientChose: 'yes' })],
    ['whose followee is nobody of ours', (body) => ({ ...body, command: { type: 'FollowUser', followeeId: 'bob' } })],
    ['whose post to delete has no author', (body) => ({ ...body, command: { type: 'DeletePost', postId: post1 } })],
    ['whose handle is none', (body) => ({ ...body, command: { ...registerAnn, handle: 'no handle' } })],
    ['without a name', (body) => ({ ...body, command: { ...registerAnn, name: undefined } })],
    ['without a password hash', (body) => ({ ...body, command: { ...registerAnn, passwordHash: '' } })],
    ['whose password hash is endless', (body) => ({ ...body, command: { ...registerAnn, passwordHash: 'x'.repeat(5_000) } })],
    ['whose name is endless', (body) => ({ ...body, command: { ...registerAnn, name: 'x'.repeat(5_000) } })],
  ];
  test.each(spoilt)('%s', (_what, spoil) => {
    expect(read(spoil(envelope({ type: 'FollowUser', followeeId: bob })))).toBe('malformed');
  });

  test('or read, whatever it is, but never throws', () => {
    fc.assert(fc.property(fc.anything(), (body) => void read(body)));
  });

  test('and carries over nothing that was not asked for', () => {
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
])('an answer arrives: $outcome', (answer) => {
  expect(readReplyMessage(sent(replyMessage([answer, answer], 3)), decider)).toEqual([answer, answer]);
});

test('an answer that nobody knows is malformed', () => {
  for (const body of [null, 'x', {}, { outcome: 'perhaps' }, { outcome: 'rejected', rejection: 'too-late' }, { outcome: 'accepted' }]) {
    expect(readReplyMessage({ type: 'Answer', format: 3, body: [body] }, decider)).toBe('malformed');
    expect(readReplyMessage({ type: 'Answer', format: 3, body }, decider)).toBe('malformed');
  }
});

test('emoji, accents and line breaks can be stored', () => {
  expect(isStorable('👨‍👩‍👧 e\u0301\n')).toBe(true);
});

describe('a fingerprint', () => {
  test('tells wishes apart', () => {
    const wishes: Command[] = [
      ...commands,
      { type: 'FollowUser', followeeId: ann },
      { type: 'CreatePost', postId: post1, text: 'naïve' },
      { type: 'DeletePost', postId: post2, authorId: ann },
    ];
    expect(new Set(wishes.map((command) => fingerprintOf(command, decider))).size).toBe(wishes.length);
  });

  test('leaves out secrets, what the sender makes up, and facts about others', () => {
    expect(fingerprintOf({ ...registerAnn, passwordHash: 'other' } as Command, decider)).toBe(fingerprintOf(registerAnn, decider));
    const reply = { type: 'CreatePost', text: 'x', inReplyTo } as const;
    expect(fingerprintOf({ ...reply, postId: post1 }, decider)).toBe(
      fingerprintOf({ ...reply, postId: post2, inReplyTo: { ...inReplyTo, authorId: ann } }, decider),
    );
  });

  test('is the same for ever: it stands in the log', () => {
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
