import { afterAll, beforeAll, expect, test } from 'vitest';
import { deletePostOperation, closeReportOperation, listReportsOperation } from '../../../src/operations/admin/moderation.ts';
import { resetLinkOperation } from '../../../src/operations/admin/login.ts';
import { restoreOperation, suspendOperation } from '../../../src/operations/admin/users.ts';
import { redactDeleted } from '../../../src/operations/log-copy/forget.ts';
import { readCommits } from '../../../src/operations/log-copy/read-commits.ts';
import { verifySystem } from '../../../src/operations/verify/verify-system.ts';
import { Operators } from '../../../src/gateway/operators.ts';
import { measureExpiry } from '../../../src/network/moderation/decisions/jobs.ts';
import { gql, gqlResponse, register } from '../../support/graphql-client.ts';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { password } from '../../support/lived-in/people.ts';
import { download, postImages, upload } from '../../support/images.ts';
import { startPushService, type PushService } from '../../support/push-service.ts';
import { startSmtpServer, type SmtpServer } from '../../support/smtp-server.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';
import { startJob } from '../../support/run-job.ts';

const quiet = { signal: new AbortController().signal, report: () => undefined };
const tokens: Record<string, string> = {};
let system: WholeSystem;
let smtp: SmtpServer;
let pushService: PushService;
let turn = 0;

// Nora and Hiro are operators, Mod and Mod2 moderators.
beforeAll(async () => {
  [smtp, pushService] = await Promise.all([startSmtpServer(), startPushService()]);
  system = await startWholeSystem({
    secondGateway: true,
    livedIn: true,
    operators: 'nora,hiro',
    pushServices: pushService.url,
    ...smtp.settings,
  });
  for (const handle of ['nora', 'hiro']) tokens[handle] = await tokenOf(url(), handle);
  await join('mod', 'mod2', 'witness', 'witness2');
  for (const handle of ['mod', 'mod2']) await act('nora', 'setModerator', { handle, moderator: true });
});
afterAll(async () => {
  await system?.stop();
  await smtp?.stop();
  await pushService?.close();
});

/** The two gateways take turns. */
const url = () => system.urls[turn++ % 2]!;
const ask = (caller: string, query: string) => gql(url(), query, {}, tokens[caller]);

async function join(...handles: string[]): Promise<void> {
  for (const handle of handles) tokens[handle] = (await register(url(), handle, password)).token;
}

/** Returns the payload, plus the `code` of its GraphQL error or user error, or `ok`. */
async function act(caller: string, field: string, input: object, more = '') {
  const document = `mutation ($input: ${field[0]!.toUpperCase()}${field.slice(1)}Input!) { ${field}(input: $input) { userErrors { code } ${more} } }`;
  const { data, errors } = await gqlResponse(url(), document, { input }, tokens[caller]);
  return { ...data?.[field], code: errors[0]?.extensions?.code ?? data[field].userErrors[0]?.code ?? 'ok' };
}

const codeOf = async (...all: Parameters<typeof act>) => (await act(...all)).code;
const errorOf = async (query: string, token?: string) => (await gqlResponse(url(), query, {}, token)).errors[0]?.extensions?.code;
const post = async (caller: string, text: string, inReplyTo?: string) =>
  (await act(caller, 'createPost', { text, inReplyTo }, 'post { id }')).post.id;
const logIn = (handle: string) => act('nobody', 'login', { handle, password }, 'token pass');
const accountOf = async (handle: string, fields: string, caller = 'nora') =>
  (await ask(caller, `{ moderation { case(handle: "${handle}") { person { ${fields} } } } }`)).moderation.case?.person;

async function decide(caller: string, handle: string, measures: string[], more: object = {}) {
  const seen = (await accountOf(handle, 'lastDecision', caller))?.lastDecision;
  return codeOf(caller, 'decide', { handle, measures, seen, words: measures.length > 0 ? 'Stop it.' : '', ...more });
}

async function casesOf(handle: string, fields = '', caller = 'mod') {
  const { cases } = (await ask(caller, `{ moderation { cases { person { handle } ${fields} } } }`)).moderation;
  return cases.filter(({ person }: { person: { handle: string } }) => person.handle === handle);
}

/** Erases as if every appeal period had ended. */
async function logAfterErasure(): Promise<string> {
  const log = await redactDeleted(system.node.log, quiet, Infinity);
  let text = '';
  for await (const batch of readCommits(log, 'start', (await log.tail())!.position.commit, quiet.signal)) text += JSON.stringify(batch);
  return text;
}

test(
  'reports of one post form one case and send one email; a decision closes them all and notifies everyone without naming the moderator',
  { tags: 'journey' },
  async () => {
    await join('rude');
    for (const caller of ['mod', 'rude', 'witness'])
      await smtp.addConfirmedAddress(url(), tokens[caller]!, `${caller}@example.org`, caller === 'rude' ? 'de' : 'en');
    const device = pushService.newDevice((await ask('nora', '{ webPushKey }')).webPushKey);
    const subscribe = 'mutation ($input: WebPushInput!) { subscribeWebPush(input: $input) { userErrors { code } } }';
    await gql(url(), subscribe, { input: { ...device.subscription, mentions: true, answers: true } }, tokens['nora']);
    const postId = await post('rude', 'You fool', await post('witness', 'Good morning'));
    for (const caller of ['witness', 'witness2']) {
      await act(caller, 'report', { postId, reason: 'insult' });
      await system.caughtUp();
    }
    expect((await smtp.next('mod@example.org')).links).toEqual(['https://starling.example/moderation']);
    expect(await casesOf('rude', 'post { text } above { text } reports { by }')).toMatchObject([
      { post: { text: 'You fool' }, above: [{ text: 'Good morning' }], reports: [{ by: 'witness' }, { by: 'witness2' }] },
    ]);
    await expect.poll(() => device.received).toMatchObject([{ body: 'A report is awaiting review.', path: 'moderation' }]);
    await act('mod', 'makeNote', { handle: 'rude', words: 'Watch him' });
    const words = 'No.\r\nBcc: other@example.org';
    const input = { handle: 'rude', postId, measures: ['DELETE', 'WARN'], rule: 'Be kind', words, commandId: 'once' };
    for (const _ of [1, 2]) expect(await codeOf('mod', 'decide', input)).toBe('ok');

    expect(await casesOf('rude')).toEqual([]);
    expect((await ask('witness', `{ post(id: "${postId}") { id } }`)).post).toBeNull();
    const mail = {
      to: ['rude@example.org'],
      subject: 'Starling: Verwarnung · Beitrag entfernt',
      text: expect.stringMatching(
        /Die Moderation von Starling.*Regel: Be kind.*innerhalb von 30 Tagen.*Einspruch erheben:\s+\S+\/standing/s,
      ),
    };
    expect(await smtp.next('rude@example.org')).toMatchObject(mail);
    expect((await smtp.next('witness@example.org')).text).toContain('have acted');
    expect(smtp.unreadOf('mod@example.org')).toEqual([]);
    expect(await ask('rude', '{ unreadStanding standing { history { by words post { text } } } }')).toEqual({
      unreadStanding: 1,
      standing: { history: [{ by: null, words, post: { text: 'You fool' } }] },
    });
    expect((await accountOf('rude', 'history { kind by }')).history).toEqual(['DECISION', 'NOTE'].map((kind) => ({ kind, by: 'mod' })));
    expect(await ask('witness2', '{ unreadStanding standing { reports { outcome } } }')).toEqual({
      unreadStanding: 1,
      standing: { reports: [{ outcome: 'ACTED' }] },
    });
    await ask('witness2', 'mutation { markStandingRead { position } }');
    expect(await ask('witness2', '{ unreadStanding }')).toEqual({ unreadStanding: 0 });

    await act('rude', 'deletePost', { id: postId });
    expect(await logAfterErasure()).not.toContain('You fool');
    const decisionId = (await accountOf('rude', 'lastDecision')).lastDecision;
    expect(await codeOf('witness', 'appeal', { decisionId, words: 'Not mine' })).toBe('cannot-appeal');
    await act('rude', 'appeal', { decisionId, words: 'A joke' });
    expect((await smtp.next('mod@example.org')).subject).toContain('An appeal');
    expect(await logAfterErasure()).toContain('You fool');

    await act('mod2', 'answerAppeal', { handle: 'rude', decisionId, granted: true });
    expect((await smtp.next('witness@example.org')).text).toContain('have taken back their action');
    expect((await smtp.next('mod@example.org')).subject).toContain('One of your moderation decisions was reversed');
    expect(await ask('witness2', '{ standing { reports { outcome } } }')).toEqual({
      standing: { reports: [{ outcome: 'REVERSED' }] },
    });
    expect(await ask('witness2', '{ unreadStanding }')).toEqual({ unreadStanding: 1 });
  },
);

test('evidence survives a profile change and the deletion of the post and the account', { tags: 'journey' }, async () => {
  await join('sly');
  await act('sly', 'updateProfile', { bio: 'Nasty bio' });
  const { id } = await upload(url(), tokens['sly']!);
  const postId = (await postImages(url(), tokens['sly']!, [{ id }], { text: 'Nasty post' })).post.id;
  await act('witness', 'report', { handle: 'sly', reason: 'bio' });
  await act('sly', 'updateProfile', { name: 'Angel', bio: 'Sweet' });
  await act('sly', 'deleteAccount', { password });
  await system.caughtUp();
  expect(await codeOf('witness', 'report', { postId, author: 'rude', reason: 'post' })).toBe('post-not-found');
  expect(await codeOf('witness', 'report', { postId, author: 'sly', reason: 'post' })).toBe('ok');
  const cases = await casesOf('sly', 'otherReports { reason } profile { name bio } post { text deleted pictures { url } }');
  expect(cases).toMatchObject([
    { otherReports: [{ reason: 'post' }], profile: { name: 'sly', bio: 'Nasty bio' } },
    { post: { text: 'Nasty post', deleted: true } },
  ]);
  const { pathname, search } = new URL(cases[1].post.pictures[0].url);
  expect((await download(url() + pathname + search)).status).toBe(200);
  expect((await download(url() + pathname)).status).toBe(404);

  expect(await decide('mod', 'sly', ['SUSPEND'])).toBe('account-deleted');
  for (const about of [{}, { postId }]) expect(await decide('mod', 'sly', [], about)).toBe('ok');
  expect(await casesOf('sly')).toEqual([]);
  expect(await logAfterErasure()).not.toContain('Nasty');
});

test('when two moderators decide concurrently, one succeeds and the other is shown that decision', async () => {
  await join('twice');
  const look = async (caller: string) => (await ask(caller, 'mutation { lookAtCase(handle: "twice") }')).lookAtCase;
  expect([await look('mod'), await look('mod2')]).toEqual([[], ['mod']]);
  const both = ['mod', 'mod2'];
  const results = await Promise.all(
    both.map((caller) => act(caller, 'decide', { handle: 'twice', measures: ['MESSAGE'], words: caller }, 'earlier { by words }')),
  );
  const first = results.findIndex(({ code }) => code === 'ok');
  expect(results[1 - first]).toMatchObject({ code: 'already-decided', earlier: { by: both[first], words: both[first] } });
  await decide('mod', 'twice', []);
  expect((await ask('twice', '{ standing { history { appealable } } }')).standing.history).toEqual([{ appealable: false }]);
});

test.for(['browser', 'shell'])('a user suspended from the %s can read the reason and appeal once, and nothing else', async (handle) => {
  await join(handle);
  await (handle === 'shell' ? suspendOperation.run(system.node, { handle }, quiet) : decide('mod', handle, ['SUSPEND']));
  const { code, token, pass } = await logIn(handle);
  expect([code, token]).toEqual(['account-suspended', null]);
  expect((await act('nobody', 'login', { handle, password: 'a wrong one' }, 'pass')).pass).toBeNull();
  for (const invalidToken of [pass, tokens[handle]])
    await expect.poll(() => errorOf('{ unreadStanding }', invalidToken)).toBe('UNAUTHENTICATED');
  const standing = `{ standing(pass: "${pass}") { history { decisionId appealable } } }`;
  const [{ decisionId, appealable }] = (await ask('nobody', standing)).standing.history;
  expect(appealable).toBe(true);
  for (const end of ['ok', 'cannot-appeal']) expect(await codeOf('nobody', 'appeal', { decisionId, words: 'Sorry', pass })).toBe(end);
  const { appeals } = (await ask('mod2', '{ moderation { appeals { words decision { handle appeal } } } }')).moderation;
  expect(appeals.at(-1)).toEqual({ words: 'Sorry', decision: { handle, appeal: 'OPEN' } });

  await act('nora', 'answerAppeal', { handle, decisionId, granted: true });
  const late = await act('mod', 'answerAppeal', { handle, decisionId, granted: false }, 'earlier { by }');
  expect(late).toMatchObject({ code: 'already-decided', earlier: { by: 'nora' } });
  expect((await logIn(handle)).code).toBe('ok');
  expect(await errorOf(standing)).toBe('UNAUTHENTICATED');
});

test('a declined appeal leaves the user suspended, and deleting the account erases its notes and appeals', async () => {
  const handle = 'leaver';
  await join(handle);
  await decide('mod', handle, ['SUSPEND', 'LIMIT'], { hours: 1 });
  await act('mod', 'makeNote', { handle, words: 'A private note' });
  const [{ pass }, { lastDecision: decisionId }] = [await logIn(handle), await accountOf(handle, 'lastDecision')];
  await act('nobody', 'appeal', { decisionId, pass, words: 'A private plea' });
  await act('mod2', 'answerAppeal', { handle, decisionId, granted: false });
  expect(await codeOf('nobody', 'deleteSuspendedAccount', { pass: 'made up' })).toBe('UNAUTHENTICATED');
  expect(await codeOf('nobody', 'deleteSuspendedAccount', { pass })).toBe('ok');
  const history = [{ kind: 'APPEAL_DECLINED' }, { kind: 'DECISION' }];
  expect(await accountOf(handle, 'deleted limited history { kind }')).toEqual({ deleted: true, limited: false, history });
  expect(await logAfterErasure()).not.toContain('A private');
});

test('a temporary moderation action expires exactly once, unless a later decision has renewed it', async () => {
  await join('timed');
  await decide('mod', 'timed', ['LIMIT', 'SUSPEND'], { hours: 1 });
  await decide('mod', 'timed', ['LIMIT'], { hours: 3 });
  const { node } = system;
  const clock = {
    ...node.clock,
    now: () => Date.now() + 2 * 3_600_000,
    sleep: (_: number, signal?: AbortSignal) => node.clock.sleep(20, signal),
  };
  const notified: unknown[] = [];
  const toUsers = async (users: readonly unknown[]) => void notified.push(...users);
  const stops = [1, 2].map(() =>
    startJob(measureExpiry({ ...node, ...node.readSide!, clock, mail: { toUsers }, pushNotifier: { push: async () => undefined } }), clock),
  );
  await expect.poll(() => accountOf('timed', 'suspended limited')).toEqual({ suspended: false, limited: true });
  for (const stop of stops) await stop();
  expect(notified).toHaveLength(1);
  expect((await accountOf('timed', 'history { kind }')).history).toEqual(['ENDED', 'DECISION', 'DECISION'].map((kind) => ({ kind })));
});

test('only followers see a limited account’s posts and notifications, until the limit is lifted', async () => {
  await join('loud', 'fan', 'passer');
  const friends = ['fan', 'witness'];
  for (const caller of friends) await act(caller, 'follow', { handle: 'loud' });
  for (const handle of friends) await act('witness2', 'follow', { handle });
  async function isSuggested(): Promise<boolean> {
    await system.caughtUp();
    return JSON.stringify(await ask('witness2', '{ suggestions { user { handle } } }')).includes('"loud"');
  }
  expect(await isSuggested()).toBe(true);
  await decide('mod', 'loud', ['LIMIT']);
  expect(await isSuggested()).toBe(false);
  const id = await post('loud', 'Xylophones @fan @passer #xylo');
  const page = '{ edges { node { id } } }';
  const lists = `post(id: "${id}") { id } homeTimeline ${page} publicTimeline ${page} hashtagTimeline(tag: "xylo") ${page}
    notifications { edges { node { post { id } } } } search(text: "xylophones", type: POSTS) { edges { node { ... on Post { id } } } }`;
  async function surfacesFor(caller: string): Promise<string[]> {
    await system.caughtUp();
    return Object.entries(await ask(caller, `{ ${lists} }`)).flatMap(([name, found]) => (JSON.stringify(found).includes(id) ? name : []));
  }
  expect(await surfacesFor('passer')).toEqual([]);
  expect(await ask('passer', '{ unreadNotifications }')).toEqual({ unreadNotifications: 0 });
  expect(await surfacesFor('fan')).toEqual(expect.arrayContaining(['post', 'homeTimeline', 'notifications']));
  await decide('mod', 'loud', ['UNLIMIT']);
  expect(await surfacesFor('passer')).toEqual(expect.arrayContaining(['post', 'publicTimeline', 'hashtagTimeline', 'search']));
});

test.for<[string[], object, string?]>([
  [['DELETE'], {}],
  [['WARN'], { words: ' \u200b ' }],
  [['WARN'], { words: 'a\0' }],
  [['WARN'], { rule: 'a'.repeat(1_001) }],
  [['WARN'], { hours: 1 }],
  [['WARN'], { seen: 'nonsense' }],
  [['LIMIT'], { hours: 0 }],
  [['SUSPEND', 'RESTORE'], {}],
  [[], { words: 'unheard' }],
  [['WARN'], { handle: 'no such' }, 'user-not-found'],
  [['DELETE'], { postId: '019a8c5e-7b1a-7c3d-8e4f-0123456789ab' }, 'post-not-found'],
])('rejects an invalid decision: %j', async ([measures, more, code = 'BAD_USER_INPUT']) => {
  expect(await decide('mod', 'witness', measures, more)).toBe(code);
});

test('a reset link appears in the moderation record, and never works for a staff account', async () => {
  await join('forgot');
  const give = (caller: string, handle: string) => act(caller, 'giveResetLink', { handle }, 'url');
  const use = (link: { url: string }) => codeOf('nobody', 'resetPassword', { token: link.url.split('#')[1], password });
  for (const handle of ['hiro', 'mod2', 'mod']) expect(await give('mod', handle)).toMatchObject({ code: 'no-link-for-staff', url: null });
  expect(await use(await give('mod', 'forgot'))).toBe('ok');
  await resetLinkOperation.run(system.node, { handle: 'forgot' }, quiet);
  expect((await accountOf('forgot', 'history { kind by }')).history).toEqual([null, 'mod'].map((by) => ({ kind: 'RESET_LINK', by })));
  const unusedLink = await give('mod', 'forgot');
  await act('nora', 'setModerator', { handle: 'forgot', moderator: true });
  expect(await use(unusedLink)).toBe('link-invalid');
  await act('nora', 'setModerator', { handle: 'forgot', moderator: false });
  expect(await use(unusedLink), 'a demotion does not revive the link').toBe('link-invalid');
});

test('the moderation record includes command-line actions, and is paginated', async () => {
  const [{ node }, handle] = [system, 'shelled'];
  await join(handle);
  const id = await post(handle, 'Spam');
  await act('witness', 'report', { postId: id, reason: 'spam' });
  await closeReportOperation.run(node, { id: (await listReportsOperation.run(node, {}, quiet)).reports[0]!.id }, quiet);
  await deletePostOperation.run(node, { id }, quiet);
  for (const job of [suspendOperation, restoreOperation]) await job.run(node, { handle }, quiet);
  const page = async (after = '') =>
    (await ask('mod', `{ moderation { record(first: 2 ${after}) { id handle by measures } } }`)).moderation.record;
  const first = await page();
  const expected = [['RESTORE'], ['SUSPEND'], ['DELETE'], []].map((measures) => ({ handle, by: null, measures }));
  expect([...first, ...(await page(`after: "${first[1].id}"`))]).toMatchObject(expected);
});

test('moderators cannot moderate themselves or other staff, and lose access with their role', async () => {
  expect(new Operators('everybody', system.node.log.namespace).named).toEqual([]);
  await act('witness', 'report', { handle: 'mod2', reason: 'unfair' });
  await act('nora', 'makeNote', { handle: 'mod2', words: 'Doubtful' });
  expect([await casesOf('mod2', '', 'mod2'), await accountOf('mod2', 'handle', 'mod2')]).toEqual([[], undefined]);
  expect(JSON.stringify(await ask('mod2', '{ moderation { record { words } staff { history { words } } } }'))).not.toContain('Doubtful');
  expect(await decide('mod2', 'mod2', [])).toBe('not-your-own');
  for (const handle of ['mod2', 'nora']) expect(await decide('mod', handle, ['SUSPEND'])).toBe('operators-only');
  expect(await codeOf('mod', 'setModerator', { handle: 'witness', moderator: true })).toBe('FORBIDDEN');

  await act('nora', 'setModerator', { handle: 'mod2', moderator: false });
  const inputs = {
    decide: { measures: [] },
    makeNote: { words: 'a' },
    giveResetLink: {},
    answerAppeal: { decisionId: 'a', granted: true },
  };
  for (const [field, input] of Object.entries(inputs))
    expect(await codeOf('mod2', field, { handle: 'witness', ...input })).toBe('FORBIDDEN');
  expect(await errorOf('{ moderation { waiting } }', tokens['mod2'])).toBe('FORBIDDEN');
});

test('when two operators suspend each other only one succeeds, and the last operator cannot be suspended', async () => {
  const suspend = (caller: string, handle: string) => codeOf(caller, 'decide', { handle, measures: ['SUSPEND'], words: 'Go' });
  const codes = await Promise.all([suspend('nora', 'hiro'), suspend('hiro', 'nora')]);
  expect(codes.filter((code) => code === 'ok')).toHaveLength(1);
  const last = codes[0] === 'ok' ? 'nora' : 'hiro';
  expect(await suspend(last, last)).toBe('last-operator');
});

test('verify finds that the rows match the log', async () => {
  await system.caughtUp();
  const { faults } = await verifySystem(
    { log: system.node.log, database: system.node.readSide!.database },
    { sample: { users: 1, seed: 1 } },
    quiet,
  );
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
});
