import { expect, it, onTestFinished } from 'vitest';
import { getEvents, parseLines, subscribeToEvents } from '../support/event-feed.ts';
import { serverKey } from '../support/server-api.ts';
import { freshData } from '../support/fresh-data.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { password as operatorPassword } from '../support/lived-in/people.ts';
import { quietOperation } from '../support/moderated-site.ts';
import { startSmtpServer } from '../support/smtp-server.ts';
import { runScripted } from '../support/starling-process.ts';
import { password } from '../support/system-client.ts';
import { signUp, userClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { readAll } from '../support/whole-log.ts';
import { startWholeSystem } from '../support/whole-system.ts';

it('never publishes secrets or direct messages, over HTTP, GraphQL or the command line', async () => {
  const [data, smtp] = [await freshData('secrets'), await startSmtpServer()];
  onTestFinished(() => smtp.stop());
  const system = await startWholeSystem({ data, serverKeys: serverKey, operators: 'root', ...smtp.settings });
  onTestFinished(() => system.stop());
  const [url] = system.urls;
  await system.runOperation({ job: 'create-user', arguments: { handle: 'root', password: operatorPassword } }, quietOperation);
  const root = userClient(url, 'root', await tokenOf(url, 'root'));
  const [ann, bob] = await signUp(url, 'ann', 'bob');
  const post = await ann.post('Public');
  const sent = await ann.ask('mutation { sendMessage(input: { to: ["bob"], text: "canary message" }) { message { id } } }');
  const messageId: string = sent.sendMessage.message.id;
  await ann.ask('mutation { makeRecoveryCode { code } }');
  for (const [user, mutation, input] of [
    [ann, 'changeEmail', `address: "canary@example.org" password: "${password}"`],
    [ann, 'setPrivateNote', 'handle: "bob" text: "canary note"'],
    [ann, 'createFilter', 'title: "canary filter" keywords: [{ keyword: "canary" }]'],
    [ann, 'createList', 'title: "canary list"'],
    [ann, 'mute', 'handle: "root"'],
    [bob, 'bookmark', `id: "${post.id}"`],
    [bob, 'likeMessage', `id: "${messageId}"`],
    [bob, 'report', `messageId: "${messageId}" reason: "She wrote: canary message"`],
    [bob, 'report', `postId: "${post.id}" reason: "She also wrote: canary message"`],
    [root, 'makeNote', 'handle: "ann" words: "canary staff note"'],
    [root, 'decide', `handle: "ann" postId: "${messageId}" measures: [DELETE] words: "canary warning"`],
    [root, 'decide', 'handle: "bob" measures: [WARN] words: "canary warning"'],
    [ann, 'deletePost', `id: "${post.id}"`],
    [ann, 'changePassword', `oldPassword: "${password}" newPassword: "canary password"`],
  ] as const) {
    expect(await user.act(mutation, input), mutation).toBeUndefined();
    await system.caughtUp();
  }
  const stored = JSON.stringify(await readAll(system.node.log));
  const hashes = [...stored.matchAll(/"(?:passwordHash|codeHash|keptSession)":"([^"]+)"/g)].map(([, hash]) => hash!);
  expect(hashes.length).toBeGreaterThanOrEqual(6);

  const overHttp = await getEvents(url);
  expect(overHttp.slice(3)).toMatchObject([
    { type: 'post.created' },
    { type: 'report.created', data: { postId: null } },
    { type: 'report.created', data: { postId: post.id } },
    { type: 'report.resolved' },
    { type: 'post.deleted' },
  ]);
  const live = subscribeToEvents(url);
  await eventually(() => live.entries.length >= overHttp.length, 'all events');
  const print = async (...args: string[]) => parseLines((await runScripted(['events', '--data', data, ...args])).results);
  const [printed, internal] = [await print(), await print('--internal')];
  expect([live.entries, printed]).toEqual([overHttp, overHttp]);
  expect(internal).toContainEqual(expect.objectContaining({ type: 'internal.PasswordChanged', data: {} }));
  const output = JSON.stringify([overHttp, live.entries, printed, internal]);
  for (const secret of ['canary', 'Message', messageId, ...hashes]) expect(output).not.toContain(secret);

  const commits = async (...args: string[]) => (await runScripted(['commits', '--data', data, ...args])).results;
  const [ofAnn, ofBob] = await Promise.all([commits('--user', 'ann'), commits('--user', 'bob', '--json')]);
  expect(ofAnn).toMatch(/PostCreated {2}postId=.*UserMuted {2}\(fields hidden\).*PasswordChanged {2}\(fields hidden\)/s);
  expect(ofBob).toContain('ReportMade');
  for (const secret of ['canary', 'Message', messageId, ...hashes]) expect(ofAnn + ofBob).not.toContain(secret);
});
