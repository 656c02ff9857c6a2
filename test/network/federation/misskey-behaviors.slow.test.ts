import { describe, expect, test, vi } from 'vitest';
import { enforceCutoffs } from '../../../src/network/federation/activities/agreement/cutoffs.ts';
import { remoteCacheMs } from '../../../src/network/federation/protocol/caches.ts';
import { findActor } from '../../../src/network/federation/stores/actors/queries.ts';
import { storeActor } from '../../../src/network/federation/stores/actors/store.ts';
import { findRemoteObjects } from '../../../src/network/federation/stores/objects/queries.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import type { OperationName } from '../../../src/operations/control/protocol.ts';
import { misskeyUser, readableMessages, type MisskeyUser } from '../../support/federation/misskey-behaviors.ts';
import { homePosts, messageTexts, readPost, relatedHandles } from '../../support/federation/reads.ts';
import type { Json } from '../../support/federation/scripted-peer.ts';
import { useScriptedSite } from '../../support/federation/scripted-site.ts';
import { quietOperation } from '../../support/moderated-site.ts';
import { signUp, userClient, type UserClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';
import { runRechecks } from '../../support/federation/rechecks.ts';

const { system, peer, other, ada, ben, follow, requestFollow, uriOf } = await useScriptedSite();
const { services } = system;
const [cyd] = await signUp(system.origin, 'cyd');
const visitor = userClient(system.origin, 'visitor');
const runOperation = (job: OperationName, handle: string) => system.runOperation({ job, arguments: { handle } }, quietOperation);
const sql = (text: string, ...values: unknown[]) => services.database.query<Json>({ text, values });
const accountOf = ({ uri }: MisskeyUser) => findActor(services.database, uri);
const resolve = async (text: string): Promise<Json> =>
  (await ada.ask(`{ resolve(text: "${text}") { user { handle } post { id } } }`)).resolve;
await runOperation('set-operator', 'ada');

async function settled(): Promise<void> {
  await system.settled();
  await system.caughtUp();
}

async function send(user: MisskeyUser, activity: Json): Promise<void> {
  expect(await user.deliver(system, activity)).toBe(202);
  await settled();
}

async function act(member: UserClient, mutation: string, input: string): Promise<void> {
  expect(await member.act(mutation, input)).toBeUndefined();
  await settled();
}

async function known(name: string, properties?: Json, server = peer): Promise<MisskeyUser> {
  const user = misskeyUser(server, name, properties);
  await resolve(user.handle);
  await settled();
  return user;
}

describe('direct messages', () => {
  const textsOf = (user: MisskeyUser, server = peer) => readableMessages(server, user).map(({ content }) => /Text \d/.exec(content)![0]);

  async function startConversation(...members: { handle: string }[]) {
    const handles = JSON.stringify(members.map(({ handle }) => handle));
    await act(ada, 'sendMessage', `to: ${handles}, text: "Text 1"`);
    const { id } = (await ada.ask(`{ conversation(with: ${handles}) { id } }`)).conversation;
    return { id, write: (text: string) => act(ada, 'sendMessage', `conversationId: "${id}", text: "${text}"`) };
  }

  test('a lost message costs no other', async () => {
    const aoi = await known('aoi');
    const { write } = await startConversation(aoi);
    peer.received.length = 0;
    for (const text of ['Text 2', 'Text 3']) await write(text);
    expect(textsOf(aoi)).toEqual(['Text 2', 'Text 3']);
  });

  test('someone who is added to a group gets its later messages', async () => {
    const [chie, { id, write }] = [await known('chie'), await startConversation(ben, cyd)];
    await act(ada, 'addGroupMembers', `id: "${id}", handles: ["${chie.handle}"]`);
    await write('Text 2');
    expect(textsOf(chie)).toEqual(['Text 2']);
  });

  test('each server gets its own latest message as the parent', async () => {
    const [dai, emi] = [await known('dai'), await known('emi', {}, other)];
    const { write } = await startConversation(dai, emi);
    const replies = [dai.message('Here', [uriOf(ada), emi.uri]), emi.message('There', [uriOf(ada), dai.uri])] as const;
    await send(dai, replies[0]);
    await send(emi, replies[1]);
    await write('Text 2');
    const received = [readableMessages(peer, dai)[1], readableMessages(other, emi)[1]];
    expect(received).toMatchObject(replies.map(({ object }) => ({ inReplyTo: object.id })));
    expect(await (await emi.get(received[1]!['id'])).json()).toMatchObject({ inReplyTo: replies[1]['object'].id });
  });

  test('a reply that only mentions a member on its own server stays in the group, and gives no access after a removal', async () => {
    const [fumi, gen] = [await known('fumi'), await known('gen')];
    const { id, write } = await startConversation(ben, fumi, gen);
    await send(fumi, fumi.message('To all', [uriOf(ada), uriOf(ben), gen.uri], readableMessages(peer, fumi)[0]!['id']));
    expect(await messageTexts(ben, 'ada', fumi.handle, gen.handle)).toEqual(['Text 1', 'To all']);
    await act(ada, 'removeGroupMember', `id: "${id}", handle: "${fumi.handle}"`);
    await write('Text 2');
    expect([textsOf(fumi), textsOf(gen)]).toEqual([['Text 1'], ['Text 1', 'Text 2']]);
  });

  test('a mention adds nobody to a new conversation', async () => {
    const [hana, iku] = [await known('hana'), await known('iku')];
    await send(hana, hana.message('About Iku', [uriOf(ada), iku.uri]));
    expect(await messageTexts(ada, hana.handle)).toEqual(['About Iku']);
  });
});

describe('an account that its server has suspended', () => {
  const newHandle = ({ handle }: MisskeyUser, number = 2) => handle.replace('@', `~${number}@`);

  async function leaveAndReturn(user: MisskeyUser): Promise<void> {
    await send(user, user.suspend());
    await send(user, user.unsuspend());
  }

  async function blockersOf(user: MisskeyUser): Promise<string[]> {
    const text = `select handle from ${live}.blocks join ${live}.users on id = blocker where blocked = $1 order by 1`;
    return (await sql(text, (await accountOf(user))!.userId)).map(({ handle }) => handle);
  }

  test('returns as a new account, with the blocks and mutes of the old one', async () => {
    const jun = await known('jun');
    await act(ben, 'block', `handle: "${jun.handle}"`);
    await act(ben, 'mute', `handle: "${jun.handle}", seconds: 3600`);
    await send(jun, jun.activity('Block', uriOf(cyd)));
    await leaveAndReturn(jun);
    expect((await resolve(jun.handle))['user']).toEqual({ handle: newHandle(jun) });
    for (const member of [ada, ben]) await send(jun, jun.message('I am back', [uriOf(member)]));
    expect([await messageTexts(ada, newHandle(jun)), await messageTexts(ben, newHandle(jun))]).toEqual([['I am back'], []]);
    expect(await cyd.act('sendMessage', `to: ["${newHandle(jun)}"], text: "Hello"`)).toBe('conversation-closed');
    expect(await sql(`select from ${live}.mute_ends where muted = $1`, (await accountOf(jun))!.userId)).toHaveLength(1);

    await act(ben, 'unblock', `handle: "${newHandle(jun)}"`);
    await leaveAndReturn(jun);
    expect([(await accountOf(jun))!.handle, await blockersOf(jun)]).toEqual([newHandle(jun, 3), []]);
  });

  test('keeps the blocks of a suspended member, and those that only the ledger has', async () => {
    const kei = await known('kei');
    for (const member of [ben, cyd]) await act(member, 'block', `handle: "${kei.handle}"`);
    await runOperation('suspend-user', 'cyd');
    await send(kei, kei.suspend());
    await sql('delete from starling.federation_kept_blocks');
    await send(kei, kei.unsuspend());
    await runOperation('restore-user', 'cyd');
    await settled();
    expect(await blockersOf(kei)).toEqual(['ben', 'cyd']);
  });

  test('cannot act after an interrupted return until it has its blocks', async () => {
    const kou = await known('kou');
    await act(ben, 'block', `handle: "${kou.handle}"`);
    await send(kou, kou.suspend());
    const undo = kou.unsuspend();
    const sendCommand = services.commands.send.bind(services.commands);
    const failing = vi.spyOn(services.commands, 'send');
    failing.mockImplementation((...args) => (args[1].type === 'BlockUser' ? Promise.reject(new Error('killed')) : sendCommand(...args)));
    await expect(storeActor(services, kou.document, { isRestored: true })).rejects.toThrow('killed');
    failing.mockRestore();
    expect((await accountOf(kou))!.keys).toEqual([]);
    await send(kou, undo);
    expect(await blockersOf(kou)).toEqual(['ben']);
  });

  test("keeps a moderator's limit and suspension, with their end", async () => {
    const mio = await known('mio');
    await act(ada, 'decide', `handle: "${mio.handle}", measures: [LIMIT, SUSPEND], words: "Spam", hours: 24`);
    const readTerms = async () =>
      sql(`select measure, until from ${live}.terms where user_id = $1 order by 1`, (await accountOf(mio))!.userId);
    const terms = await readTerms();
    await leaveAndReturn(mio);
    expect([terms.length, await readTerms(), await accountOf(mio)]).toMatchObject([
      2,
      terms,
      { handle: newHandle(mio), isSuspended: true },
    ]);
  });

  test('keeps a suspension from the command line until it is lifted', async () => {
    const nao = await known('nao');
    await runOperation('suspend-user', nao.handle);
    await leaveAndReturn(nao);
    expect((await accountOf(nao))!.isSuspended).toBe(true);
    await runOperation('restore-user', newHandle(nao));
    await settled();
    await send(nao, nao.follow(uriOf(ada)));
    expect(await relatedHandles(ada, 'followers')).toContain(newHandle(nao));
  });

  test('returns without an Undo once it is served, but not from a cache', async () => {
    const rin = await known('rin');
    await send(rin, rin.suspend());
    const later = { ...services, clock: { ...services.clock, now: () => Date.now() + remoteCacheMs } };
    await expect(storeActor(later, rin.document)).rejects.toMatchObject({ kind: 'missing' });
    rin.unsuspend();
    await expect(storeActor(services, rin.document)).rejects.toMatchObject({ kind: 'gone' });
    expect((await storeActor(later, rin.document)).handle).toBe(newHandle(rin));
  });

  test('gets no account if an operator has deleted it, or if it never had one', async () => {
    const [sho, stranger] = [await known('sho'), misskeyUser(peer, 'stranger')];
    await runOperation('delete-user', sho.handle);
    await settled();
    for (const user of [sho, stranger]) await user.deliver(system, user.unsuspend());
    expect([await accountOf(sho), await accountOf(stranger)]).toEqual([undefined, undefined]);
  });
});

describe('posts that their author hides', () => {
  const hourMs = 3_600_000;
  const everyone = ['ada', 'ben', 'visitor'];
  const noteOf = (user: MisskeyUser, ageHours: number) =>
    user.note(`${user.handle} ${ageHours}`, { published: new Date(Date.now() - ageHours * hourMs).toISOString() });

  /** Ada follows an author who has a post from two hours ago, and a new one. */
  async function publish(name: string, properties?: Json) {
    const user = misskeyUser(peer, name, properties);
    await follow(ada, user);
    const notes = [noteOf(user, 2), noteOf(user, 0)];
    for (const note of notes) await send(user, user.activity('Create', note));
    return { user, notes, readers: () => Promise.all(notes.map(readersOf)) };
  }

  async function readersOf(note: Json): Promise<string[]> {
    const readers: string[] = [];
    for (const { id } of await findRemoteObjects(services.database, note['id']))
      for (const reader of [ada, ben, visitor]) if (await readPost(reader, id, 'id')) readers.push(reader.handle);
    return readers;
  }

  async function enforce(laterMs = 0): Promise<void> {
    await enforceCutoffs(services, Date.now() + laterMs, quietOperation.signal);
    await settled();
  }

  const anHourAgo = Math.floor((Date.now() - hourMs) / 1_000);
  const cases = [
    ['requireSigninToViewContents', true, ['ada', 'ben'], ['ada', 'ben']],
    ['requireSigninToViewContents', 'yes', ['ada', 'ben'], ['ada', 'ben']],
    ['makeNotesHiddenBefore', null, everyone, everyone],
    ['makeNotesHiddenBefore', anHourAgo, [], everyone],
    ['makeNotesHiddenBefore', -3_600, [], everyone],
    ['makeNotesHiddenBefore', 0, [], []],
    ['makeNotesFollowersOnlyBefore', -3_600, ['ada'], everyone],
    ['makeNotesFollowersOnlyBefore', 'soon', ['ada'], ['ada']],
  ] as const;

  test.for(cases)('%s: %s applies to arriving and to stored posts', async (each) => {
    const [name, value, ...expected] = each;
    const setting = { [`_misskey_${name}`]: value };
    expect(await (await publish(`early${cases.indexOf(each)}`, setting)).readers()).toEqual(expected);
    const { user, readers } = await publish(`late${cases.indexOf(each)}`);
    await send(user, user.update(setting));
    await enforce();
    expect(await readers()).toEqual(expected);
  });

  test('a post that becomes followers-only stays in the home timeline, and leaves it once it is old enough to be hidden', async () => {
    const { user, notes } = await publish('taro');
    const isAtHome = async () => (await homePosts(ada)).some(({ text }) => text === notes[1]!['content']);
    await send(user, user.update({ _misskey_makeNotesFollowersOnlyBefore: 0, _misskey_makeNotesHiddenBefore: -3_600 }));
    await enforce();
    await enforce(hourMs / 2);
    expect(await isAtHome()).toBe(true);
    await enforce(hourMs);
    expect(await isAtHome()).toBe(false);
  });

  test("a setting that no Update has announced is found in the author's weekly turn", async () => {
    const { user, readers } = await publish('quiet');
    user.document['_misskey_makeNotesHiddenBefore'] = 0;
    const turn = Number.parseInt((await accountOf(user))!.userId.slice(-2), 16) * hourMs;
    await sql("update starling.federation_checkpoints set active_at = now() - interval '1 hour'");
    await runRechecks({ ...system, services: { ...services, clock: { ...services.clock, now: () => turn } } });
    await enforce();
    expect(await readers()).toEqual([[], []]);
  });

  test('a hidden post cannot be fetched until the setting is lifted, which a late Update or a cached profile does not do', async () => {
    const { user, notes, readers } = await publish('umi');
    const outdated = { ...user.update({}), published: new Date(Date.now() - 1_000).toISOString() } as Json;
    await send(user, user.update({ _misskey_makeNotesHiddenBefore: 0 }));
    await send(user, outdated);
    await storeActor(services, outdated['object']);
    await enforce();
    expect((await resolve(notes[0]!['id']))['post']).toBeNull();
    await send(user, user.update({ _misskey_makeNotesHiddenBefore: null }));
    await resolve(notes[0]!['id']);
    expect(await readers()).toEqual([everyone, []]);
  });
});

describe('follows', () => {
  test.for(['before', 'after'])(
    'the Reject that echoes an Undo %s the Accept spares the new follow, but a removal ends it',
    async (order) => {
      const user = misskeyUser(peer, order);
      await follow(ben, user);
      await act(ben, 'unfollow', `handle: "${user.handle}"`);
      const [echo, accept] = [user.reject(uriOf(ben)), user.activity('Accept', await requestFollow(ben, user))];
      for (const activity of order === 'before' ? [echo, accept, echo] : [accept, echo]) await send(user, activity);
      expect(await relatedHandles(ben, 'following')).toContain(user.handle);
      await send(user, user.reject(uriOf(ben)));
      expect(await relatedHandles(ben, 'following')).not.toContain(user.handle);
    },
  );

  test('a withdrawn request makes no follower in any order, and a new request does', async () => {
    const yui = misskeyUser(peer, 'yui');
    const withdrawn = () => [yui.follow(uriOf(ben)), yui.unfollow(uriOf(ben))];
    for (const activity of withdrawn().toReversed()) await send(yui, activity);
    expect(await relatedHandles(ben, 'followers')).not.toContain(yui.handle);
    await Promise.all(withdrawn().map((activity) => send(yui, activity)));
    expect(await relatedHandles(ben, 'followers')).not.toContain(yui.handle);
    await send(yui, yui.follow(uriOf(ben)));
    expect(await relatedHandles(ben, 'followers')).toContain(yui.handle);
  });

  test('a block and an unfollow that were refused during the suspension of their domain count afterwards, unless they are forged', async () => {
    const [blocker, follower] = [await known('blocker', {}, other), await known('follower', {}, other)];
    async function changeRules(input: string, isSuspended: boolean): Promise<void> {
      await act(ada, 'changeDomainRules', input);
      for (const user of [blocker, follower])
        await eventually(async () => (await accountOf(user))!.isSuspended === isSuspended, 'the rule applies');
      await settled();
    }
    await send(follower, follower.follow(uriOf(ben)));
    await changeRules(`set: [{ domain: "${other.host}", severity: SUSPEND }]`, true);
    const requestCount = other.requests.length;
    const statuses = [
      await blocker.deliver(system, blocker.activity('Block', uriOf(ben))),
      await follower.deliver(system, follower.unfollow(uriOf(ben))),
      await follower.deliver(system, blocker.activity('Block', uriOf(ada))),
    ];
    expect([statuses, other.requests.length]).toEqual([[403, 403, 403], requestCount]);
    await sql("delete from starling.federation_ledger where expires_at < now() + interval '30 days'");
    await changeRules(`remove: ["${other.host}"]`, false);
    expect(await relatedHandles(ben, 'followers')).not.toContain(follower.handle);
    const write = (member: UserClient) => member.act('sendMessage', `to: ["${blocker.handle}"], text: "Hello"`);
    expect([await write(ben), await write(ada)]).toEqual(['conversation-closed', undefined]);
  });
});

test('a vote repeats the spaces around its option', async () => {
  const poll = misskeyUser(peer, 'pollster').note('Which?', { type: 'Question', oneOf: [{ name: ' Tea ' }, { name: 'Tea' }] });
  await act(ada, 'vote', `id: "${(await resolve(poll['id']))['post'].id}", choices: [0]`);
  expect(peer.received.at(-1)).toMatchObject({ object: { inReplyTo: poll['id'], name: ' Tea ' } });
});

test('a profile field is plain text, unless it is markup', async () => {
  const [plain, url] = [['<she/her>', 'Pro <pro@example.org>', 'cut&copy'], 'https://example.org/'];
  const attachment = [...plain, `<a href="${url}" rel="me">${url}</a>`].map((value) => ({ type: 'PropertyValue', name: 'Field', value }));
  const { user } = await ada.ask(`{ user(handle: "${(await known('pro', { attachment })).handle}") { fields { value } } }`);
  expect(user.fields).toEqual([...plain, url].map((value) => ({ value })));
});

test('a report has the post to which its comment links, if the reported member wrote it', async () => {
  const [actor, first, second] = [misskeyUser(peer, 'system'), await ben.post('One'), await ben.post('Two')];
  const links = [first.url, uriOf(second), (await ada.post('Unrelated')).url];
  await settled();
  for (const link of links) await send(actor, actor.report(uriOf(ben), link, 'Rude'));
  expect(await sql(`select post_id as id from ${live}.reports order by place`)).toEqual([
    { id: first.id },
    { id: second.id },
    { id: null },
  ]);
});

test('a report from a Mastodon app is forwarded without its category', async () => {
  const { handle } = await known('spammer');
  const headers = { authorization: `Bearer ${ben.token}`, 'content-type': 'application/json' };
  const { id } = (await (await fetch(`${system.origin}/api/v1/accounts/lookup?acct=${handle}`, { headers })).json()) as Json;
  const body = JSON.stringify({ account_id: id, comment: 'Bad: spam', rule_ids: ['1'], forward: true });
  await fetch(`${system.origin}/api/v1/reports`, { method: 'POST', headers, body });
  await settled();
  expect(peer.received.at(-1)).toMatchObject({ type: 'Flag', content: 'Bad: spam' });
});
