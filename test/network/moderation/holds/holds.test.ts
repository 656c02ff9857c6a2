import { describe, expect, test } from 'vitest';
import { userIdOf, userStreamOf } from '../../../../src/events/ids.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { allCommits } from '../../../support/editions.ts';
import { password } from '../../../support/lived-in/people.ts';
import { quietOperation, useModeratedSite, type Member } from '../../../support/moderated-site.ts';
import { checkedErasure, dayMs, daysAgo, eraseLog } from '../../../support/redacted-copy.ts';
import { userClient } from '../../../support/user-client.ts';
import { sweep } from '../../../../src/network/instance/media/sweeper.ts';
import { download } from '../../../support/images.ts';
import { directWrites } from '../../../support/direct-writes.ts';

const { site, join, caseOf, decide } = useModeratedSite();

const edit = (author: Member, id: string, text: string) => author.act('editPost', `id: "${id}" text: "${text}"`);
const leave = (user: Member) => user.act('deleteAccount', `password: "${password}"`);
const aboutPost = (author: Member, id: string) => `postId: "${id}" author: "${author.handle}"`;
const lastDecision = async (user: Member): Promise<string> => (await caseOf(site.mod, user, 'person { lastDecision }')).person.lastDecision;
const history = async (user: Member, fields: string) => (await caseOf(site.mod, user, `person { history { ${fields} } }`)).person.history;

async function errorsOf(user: Pick<Member, 'ask'>, mutation: string, input: string) {
  const { it } = await user.ask(`mutation { it: ${mutation}(input: { ${input} }) { userErrors { code messageId } } }`);
  await site.system.caughtUp();
  return it.userErrors;
}
const report = (by: Member, target: string) => errorsOf(by, 'report', `${target} reason: "abuse"`);
const appeal = (user: Pick<Member, 'ask'>, id: string, more = '') =>
  errorsOf(user, 'appeal', `decisionId: "${id}" words: "Unfair" ${more}`);

async function send(from: Member, to: Member, text: string): Promise<string> {
  return (await from.ask(`mutation { sendMessage(input: { to: ["${to.handle}"] text: "${text}" }) { message { id } } }`)).sendMessage
    .message.id;
}

/** The words in angle brackets that an erasure in so many days would leave in the user's stream, and the holds that it would name. */
async function spared(user: Member, days = 0) {
  const id = userIdOf(user.handle as AccountKey, site.system.node.log.namespace);
  const { plan, commits } = await checkedErasure(site.system, Date.now() + days * dayMs);
  const words = JSON.stringify(commits.filter(({ stream }) => stream === userStreamOf(id))).match(/(?<=<)\w+(?=>)/g) ?? [];
  return { words, holds: plan.holds().filter(({ userId }) => userId === id) };
}
const nothing = { words: [], holds: [] };

describe('an open report', () => {
  test('holds the versions up to the report, until it is closed', async () => {
    const [ada, ben] = [await join(), await join()];
    const { id } = await ada.post('<first>');
    await edit(ada, id, '<reported>');
    await report(ben, aboutPost(ada, id));
    await edit(ada, id, '<later>');
    await ada.post('<unrelated>');
    await leave(ada);
    expect(await spared(ada, 400)).toMatchObject({ words: ['first', 'reported'], holds: [{ kind: 'open-report', postId: id }] });
    await decide(site.mod, ada, '', `postId: "${id}"`);
    expect(await spared(ada)).toEqual(nothing);
  });

  test.for([
    [{}, ['mention']],
    [{ poll: { options: ['yes', 'no'], seconds: 3_600 } }, ['first', 'mention']],
  ] as const)('holds a version that the reporter could not read only if it has the poll: %j', async ([more, words]) => {
    const [ada, ben] = [await join(), await join()];
    const { id } = await ada.post('<first>', { visibility: 'FOLLOWERS', ...more });
    for (const text of ['<second>', `<mention> @${ben.handle}`, '<last>']) await edit(ada, id, text);
    await ada.act('deletePost', `id: "${id}"`);
    await report(ben, aboutPost(ada, id));
    expect((await spared(ada)).words).toEqual(words);
  });

  test('about an account holds only the reported profile', async () => {
    const [ada, ben] = [await join(), await join()];
    await ada.act('updateProfile', 'name: "<name>" bio: "<former>"');
    await ada.act('updateProfile', 'bio: "<bio>"');
    await ada.post('<post>');
    await report(ben, `handle: "${ada.handle}"`);
    await ada.act('updateProfile', 'name: "<later>"');
    await leave(ada);
    expect(await spared(ada)).toMatchObject({ words: ['name', 'bio'], holds: [{ kind: 'open-report' }] });
  });

  test('about a message holds only that message, until an operator closes it', async () => {
    const [ada, ben] = [await join(), await join()];
    await report(ben, `messageId: "${await send(ada, ben, '<reported>')}"`);
    await send(ada, ben, '<other>');
    await leave(ada);
    const { words, holds } = await spared(ada);
    expect(words).toEqual(['reported']);
    await site.system.runOperation({ job: 'close-report', arguments: { id: holds[0]!.id } }, quietOperation);
    expect(await spared(ada)).toEqual(nothing);
  });
});

/** Only then can a hold be the reason why a removed post is kept. */
async function purge({ handle }: Member, postId: string): Promise<void> {
  await directWrites(site.system.node).send(handle, { type: 'PurgePost', postId, byOperator: true });
  await site.system.caughtUp();
}

async function removedPost(measures = 'DELETE', days = 0) {
  const ada = await join();
  const { id } = await ada.post('<removed>');
  expect(await daysAgo(days, () => decide(site.mod, ada, measures, `postId: "${id}"`))).toBe('ok');
  await purge(ada, id);
  return { ada, id, decisionId: await lastDecision(ada) };
}

describe('a decision', () => {
  test('holds its post until the deadline that the user sees, or until the account is deleted', async () => {
    const { ada, decisionId } = await removedPost();
    const [{ at, appealDeadline }] = (await ada.ask('{ standing { history { at appealDeadline } } }')).standing.history;
    const until = Date.parse(appealDeadline);
    expect(until - Date.parse(at)).toBe(30 * dayMs);
    expect(await spared(ada, 29)).toMatchObject({ words: ['removed'], holds: [{ kind: 'appeal-period', id: decisionId, until }] });
    expect(await spared(ada, 30)).toEqual(nothing);
    await leave(ada);
    expect(await spared(ada)).toEqual(nothing);
  });

  test('holds its post until the appeal is decided, and accepts a late retry of the appeal', async () => {
    const { ada, decisionId } = await removedPost('DELETE', 31);
    expect(await daysAgo(2, () => appeal(ada, decisionId, 'commandId: "once"'))).toEqual([]);
    expect(await appeal(ada, decisionId, 'commandId: "once"')).toEqual([]);
    expect(await spared(ada)).toMatchObject({ words: ['removed'], holds: [{ kind: 'open-appeal' }] });
    await site.mod2.act('answerAppeal', `handle: "${ada.handle}" decisionId: "${decisionId}" granted: true`);
    expect(await spared(ada)).toEqual(nothing);
  });

  test('cannot be appealed after 30 days, but still counts as a strike', async () => {
    const { ada, decisionId } = await removedPost('DELETE', 31);
    expect(await appeal(ada, decisionId)).toEqual([{ code: 'cannot-appeal', messageId: 'error.appealTooLate' }]);
    await eraseLog(site.system);
    expect(await history(ada, 'appealable isStrike post { erased text }')).toEqual([
      { appealable: false, isStrike: true, post: { erased: true, text: '' } },
    ]);
  });

  test.for([
    ['SUSPEND', 'RESTORE'],
    ['LIMIT', 'UNLIMIT'],
    ['LIMIT', 'LIMIT'],
  ] as const)('to %s stays appealable until a later %s', async ([measure, next]) => {
    const { ada } = await removedPost(`DELETE ${measure}`, 31);
    expect(await history(ada, 'appealable appealDeadline')).toEqual([{ appealable: true, appealDeadline: null }]);
    expect((await spared(ada)).words).toEqual(['removed']);
    await decide(site.mod, ada, next);
    expect((await history(ada, 'appealable'))[1]).toEqual({ appealable: false });
    expect(await spared(ada)).toEqual(nothing);
  });

  test('with a long temporary limit can be appealed until that ends', async () => {
    const ada = await join();
    await decide(site.mod, ada, 'LIMIT', 'hours: 1000');
    const [{ until, appealDeadline }] = await history(ada, 'until appealDeadline');
    expect(appealDeadline).toBe(until);
  });

  test('to suspend from the command line can be appealed a year later', async () => {
    const { handle } = await join();
    await daysAgo(365, () => site.system.runOperation({ job: 'suspend-user', arguments: { handle } }, quietOperation));
    await site.system.caughtUp();
    const visitor = userClient(site.system.urls[0], handle);
    const { login } = await visitor.ask(`mutation { login(input: { handle: "${handle}" password: "${password}" }) { pass } }`);
    expect(await appeal(visitor, 'command-line', `pass: "${login.pass}"`)).toEqual([]);
  });

  test.for([true, false])('holds a post that its author had deleted only if it was reported: %s', async (isReported) => {
    const ada = await join();
    const { id } = await ada.post('<regretted>');
    await ada.act('deletePost', `id: "${id}"`);
    if (isReported) await report(site.mod2, aboutPost(ada, id));
    await decide(site.mod, ada, 'WARN', `postId: "${id}"`);
    expect((await spared(ada)).words).toEqual(isReported ? ['regretted'] : []);
  });
});

test('a report or appeal during a run is a late hold only if the run erases its evidence', async () => {
  const { ada, id, decisionId } = await removedPost();
  const other = await ada.post('live');
  const { plan, commits } = await checkedErasure(site.system, Date.now() + 31 * dayMs);
  for (const target of [aboutPost(ada, other.id), `handle: "${ada.handle}"`, aboutPost(ada, id)]) await report(site.mod2, target);
  await appeal(ada, decisionId);
  const late = (await allCommits(site.system.node.log)).slice(commits.length);
  expect(late.map((commit) => plan.lateHold(commit)?.kind)).toEqual([undefined, undefined, 'open-report', 'open-appeal']);
});

describe.for(['content', 'account'])('after a deletion of the %s', (deleted) => {
  test.for([
    [0.9, undefined],
    [1.1, 'error.reportTooLate'],
    [0, 'error.reportErased'],
  ] as const)('%d days ago, a report gets the error %s', async ([days, messageId]) => {
    const [ada, ben] = [await join(), await join()];
    const [post, hidden, message] = [
      await ada.post('rude'),
      await ada.post('hidden', { visibility: 'FOLLOWERS' }),
      await send(ada, ben, 'rude'),
    ];
    await daysAgo(days, async () => {
      if (deleted === 'account') return leave(ada);
      for (const { id } of [post, hidden]) await ada.act('deletePost', `id: "${id}"`);
      return ada.act('deleteMessage', `id: "${message}"`);
    });
    if (days === 0) await eraseLog(site.system);
    expect(await report(ben, aboutPost(ada, post.id))).toEqual(messageId ? [{ code: 'post-not-found', messageId }] : []);
    expect(await report(ben, `messageId: "${message}"`)).toEqual(messageId ? [{ code: 'message-not-found', messageId }] : []);
    expect(await report(ben, aboutPost(ada, hidden.id))).toEqual([{ code: 'post-not-found', messageId: 'error.postNotFound' }]);
  });
});

test('the record and the command line say that the evidence of closed cases is erased', async () => {
  const [ada, ben] = [await join(), await join()];
  const [{ id }, message] = [await ada.post('rude', { media: [{ id: (await ada.upload()).id }] }), await send(ada, ben, 'rude')];
  await edit(ada, id, 'ruder');
  for (const target of [aboutPost(ada, id), `messageId: "${message}"`]) await report(ben, target);
  for (const postId of [id, message]) await daysAgo(31, () => decide(site.mod, ada, 'DELETE', `postId: "${postId}"`));
  await purge(ada, id);
  expect(await history(ada, 'post { erased }')).toEqual([{ post: { erased: false } }, { post: { erased: false } }]);
  await eraseLog(site.system);
  const post = { erased: true, text: '', edits: [], pictures: [] };
  expect(await history(ada, 'post { erased text edits { text } pictures { url } }')).toEqual([{ post }, { post }]);
  expect(await site.system.runOperation({ job: 'list-reports', arguments: {} }, quietOperation)).toMatchObject({
    reports: expect.arrayContaining([id, message].map((postId) => expect.objectContaining({ postId, erased: true }))),
  });
});

test('the images of a post, a message and a profile are kept and shown to staff until their appeals are decided', async () => {
  const [ada, ben] = [await join(), await join()];
  const ids = [(await ada.upload()).id, (await ada.upload()).id, (await ada.upload('avatar')).id];
  const unseen = (await ada.upload()).id;
  const post = await ada.post('', { media: [{ id: ids[0] }] });
  const { message } = (
    await ada.ask(`mutation { sendMessage(input: { to: ["${ben.handle}"] text: "" media: [{ id: "${ids[1]}" }] }) { message { id } } }`)
  ).sendMessage;
  await ada.act('updateProfile', `avatar: "${ids[2]}" bio: "<bio>"`);
  for (const target of [aboutPost(ada, post.id), `messageId: "${message.id}"`]) await report(ben, target);
  expect(await ada.act('editPost', `id: "${post.id}" text: "" media: [{ id: "${unseen}" }]`)).toBe('ok');
  const decisions: string[] = [];
  for (const [measures, more] of [
    ['DELETE', `postId: "${post.id}"`],
    ['DELETE', `postId: "${message.id}"`],
    ['REMOVE_AVATAR CLEAR_PROFILE', ''],
  ] as const) {
    expect(await decide(site.mod, ada, measures, more)).toBe('ok');
    decisions.push(await lastDecision(ada));
  }
  await purge(ada, post.id);
  async function sweptImages(): Promise<string[]> {
    const { database } = site.system.services;
    for (let round = 0; round < 2; round += 1) {
      await database.query({ text: `update starling.uploads set lease_ends = lease_ends - interval '25 hours'` });
      await sweep(site.system.services);
    }
    const kept = (await database.query<{ id: string }>({ text: 'select id from starling.uploads' })).map(({ id }) => id);
    return [...ids, unseen].filter((id) => !kept.includes(id));
  }
  expect(await sweptImages()).toEqual([unseen]);
  expect((await spared(ada, 29)).words).toEqual(['bio']);
  expect(await spared(ada, 30)).toEqual(nothing);

  for (const id of decisions) await appeal(ada, id);
  const fields = 'post { pictures { url } } profiles { avatar { url } }';
  const urlsIn = (result: unknown) => JSON.stringify(result).match(/http[^"]+/g) ?? [];
  const shown = urlsIn(await caseOf(site.mod2, ada, `appeals { decision { ${fields} } }`));
  expect(shown.map((url) => ids.findIndex((id) => url.includes(id))).toSorted((a, b) => a - b)).toEqual([0, 1, 2]);
  for (const url of shown) expect((await download(url)).status).toBe(200);
  expect(urlsIn(await ada.ask(`{ standing { history { ${fields} } } }`))).toEqual([]);

  for (const id of decisions) await site.mod2.act('answerAppeal', `handle: "${ada.handle}" decisionId: "${id}" granted: false`);
  expect(urlsIn(await history(ada, fields))).toEqual([]);
  expect(await sweptImages()).toEqual([...ids, unseen]);
});
