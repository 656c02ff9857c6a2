import { describe, expect, test } from 'vitest';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { isHeldImage } from '../../../../src/network/visibility/holds-sql.ts';
import { password } from '../../../support/lived-in/people.ts';
import { quietOperation, useModeratedSite, type Member } from '../../../support/moderated-site.ts';
import { userClient } from '../../../support/user-client.ts';
import { download } from '../../../support/images.ts';

const { site, join, caseOf, decide } = useModeratedSite();
const followersOnly = { visibility: 'FOLLOWERS' };
const evidence = 'post { text edits { text } pictures { url } }';

const named = ({ handle }: Member) => `handle: "${handle}"`;
const report = (by: Member, author: Member, id: string) => by.act('report', `postId: "${id}" author: "${author.handle}" reason: "abuse"`);
const lastEntry = async (viewer: Member, fields = evidence) =>
  (await viewer.ask(`{ moderation { record(first: 1) { ${fields} } } }`)).moderation.record[0];
const waitingFor = async (viewer: Member) => (await viewer.ask('{ moderation { waiting } }')).moderation.waiting;
const visitor = () => userClient(site.system.urls[0], 'visitor');

describe('text that nobody reported', () => {
  test.for(['secret', 'secret @mod'])('a blocked moderator cannot read the edit "%s", even by reporting the post', async (text) => {
    const [ada, { mod }] = [await join(), site];
    const { id } = await ada.post('hi @mod', followersOnly);
    await ada.act('block', named(mod));
    await ada.act('editPost', `id: "${id}" text: "${text}"`);
    expect(await caseOf(mod, ada, evidence, id)).toEqual({ post: null });
    expect(await decide(mod, ada, 'WARN', `postId: "${id}"`)).toBe('post-not-found');
    expect(await report(mod, ada, id)).toBe('ok');
    const reported = { post: { text: 'hi @mod', edits: [], pictures: [] } };
    expect(await caseOf(mod, ada, evidence, id)).toEqual(reported);
    const decision = `${named(ada)} postId: "${id}" measures: [WARN] words: "No" commandId: "retried"`;
    expect([await mod.act('decide', decision), await mod.act('decide', decision)]).toEqual(['ok', 'ok']);
    expect(await lastEntry(mod)).toEqual(reported);
    expect(JSON.stringify(await site.system.runOperation({ job: 'list-reports', arguments: {} }, quietOperation))).not.toContain('secret');
  });

  test.for([
    ['', null],
    ['WARN', { text: 'before', edits: [], pictures: [] }],
  ] as const)('the record of the decision [%s] shows no later edit', async ([measures, post]) => {
    const [ada, { mod, mod2 }] = [await join(), site];
    await mod.act('follow', named(ada));
    const { id } = await ada.post('before', followersOnly);
    expect(await decide(mod, ada, measures, `postId: "${id}"`)).toBe('ok');
    await ada.act('removeFollower', named(mod));
    await ada.act('editPost', `id: "${id}" text: "secret" media: [{ id: "${(await ada.upload()).id}" }]`);
    expect([await lastEntry(mod), await lastEntry(mod2)]).toEqual([{ post }, { post }]);
  });

  test.for(['', 'WARN'])('the decision [%s] does not reveal a deleted post', async (measures) => {
    const ada = await join();
    const { id } = await ada.post('regretted');
    await ada.act('deletePost', `id: "${id}"`);
    expect(await decide(site.mod, ada, measures, `postId: "${id}"`)).toBe('ok');
    expect(await lastEntry(site.mod)).toEqual({ post: null });
  });

  test('someone whom an edit mentions cannot show moderators the earlier versions', async () => {
    const [ada, { mod }] = [await join(), site];
    const { id } = await ada.post('secret', followersOnly);
    await ada.act('editPost', `id: "${id}" text: "hi @mod"`);
    expect((await caseOf(mod, ada, evidence, id)).post).toMatchObject({ text: 'hi @mod', edits: [] });
    await report(mod, ada, id);
    expect((await caseOf(mod, ada, evidence, id)).post).toMatchObject({ text: 'hi @mod', edits: [{ text: 'hi @mod' }] });
  });

  test('following after a deletion does not allow a report', async () => {
    const ada = await join();
    const { id } = await ada.post('secret', followersOnly);
    await ada.act('deletePost', `id: "${id}"`);
    await site.mod.act('follow', named(ada));
    expect(await report(site.mod, ada, id)).toBe('post-not-found');
  });

  test('neither registering a mentioned handle nor a pending follow request allows a report', async () => {
    const ada = await join();
    await ada.act('lockAccount');
    const { id } = await ada.post('hi @late', followersOnly);
    const late = await join('late');
    await late.act('follow', named(ada));
    await ada.act('editPost', `id: "${id}" text: "hello @late"`);
    expect(await report(late, ada, id)).toBe('post-not-found');
  });
});

describe('a case', () => {
  test('shows every reported avatar, and a decision removes the avatar and header image', async () => {
    const [ada, ben] = [await join(), await join()];
    const ids: string[] = [];
    for (const reports of [0, 2, 1]) {
      ids.push((await ben.upload('avatar')).id);
      await ben.act('updateProfile', `avatar: "${ids.at(-1)}"`);
      for (let filed = 0; filed < reports; filed += 1) await ada.act('report', `${named(ben)} reason: "avatar"`);
    }
    await ben.act('updateProfile', `header: "${(await ben.upload('header')).id}"`);
    const { profiles } = await caseOf(site.mod, ben, 'profiles { avatar { url } header { url } }');
    expect(profiles).toEqual(ids.slice(1).map((id) => ({ avatar: { url: expect.stringContaining(id) }, header: null })));
    expect((await download(profiles[0].avatar.url)).status).toBe(200);
    const sparedBySweeper = () =>
      site.system.node.readSide!.database.query({
        text: `select id from ${live}.picture_uses where owner in (select id from ${live}.users where handle = '${ben.handle}') and ended is not null and ${isHeldImage()}`,
      });
    expect(await sparedBySweeper()).toEqual([{ id: ids[1] }]);

    expect(await decide(site.mod, ben, 'REMOVE_AVATAR REMOVE_HEADER')).toBe('ok');
    expect((await ada.ask(`{ user(${named(ben)}) { avatar { id } header { id } } }`)).user).toEqual({ avatar: null, header: null });
    expect((await download(`${site.system.urls[0]}/media/${ids[2]}/original`)).status).toBe(404);
    expect(await sparedBySweeper()).toHaveLength(3);
    expect(await lastEntry(site.mod, 'appealable')).toEqual({ appealable: true });
  });

  test('shows the quoted post as it was, a link, and the images of later reports', { tags: 'journey' }, async () => {
    const [ada, ben] = [await join(), await join()];
    const quoted = await ada.post('original');
    const { id, url } = await ben.post('look at this', { quote: quoted.id });
    await report(ada, ben, id);
    await ada.act('editPost', `id: "${quoted.id}" text: "edited"`);
    await ben.act('editPost', `id: "${id}" media: [{ id: "${(await ben.upload()).id}" description: "added" }]`);
    await report(ada, ben, id);
    const read = () => caseOf(site.mod, ben, 'post { url isQuote pictures { description } } quoted { text }', id);
    expect(await read()).toEqual({ post: { url, isQuote: true, pictures: [{ description: 'added' }] }, quoted: { text: 'original' } });
    await ada.act('deletePost', `id: "${quoted.id}"`);
    expect((await read()).quoted).toBeNull();
  });
});

describe('staff', () => {
  /** Appeals the newest decision, and returns the input that grants the appeal. */
  async function appeal(user: Member): Promise<string> {
    const { login } = await visitor().ask(`mutation { login(input: { ${named(user)} password: "${password}" }) { pass } }`);
    const [client, pass] = [login.pass ? visitor() : user, `pass: ${JSON.stringify(login.pass)}`];
    const [{ decisionId }] = (await client.ask(`{ standing(${pass}) { history { decisionId } } }`)).standing.history;
    await client.act('appeal', `decisionId: "${decisionId}" words: "Unfair" ${pass}`);
    return `${named(user)} decisionId: "${decisionId}" granted: true`;
  }

  test('a warned moderator cannot see who decided, and the only operator decides the appeal', async () => {
    const { root, mod, mod2 } = site;
    await decide(root, mod, 'WARN');
    expect([await lastEntry(mod, 'by'), await lastEntry(mod2, 'by')]).toEqual([{ by: null }, { by: 'root' }]);
    expect(await root.act('answerAppeal', await appeal(mod))).toBe('ok');
  });

  test('an appeal goes to another staff member', async () => {
    const [ben, { mod, mod2 }] = [await join(), site];
    await decide(mod, ben, 'WARN');
    const before = await waitingFor(mod);
    const grant = await appeal(ben);
    expect(await mod.act('answerAppeal', grant.replace('true', 'false'))).toBe('own-decision');
    expect([await waitingFor(mod), await waitingFor(mod2)]).toEqual([before, before + 1]);
    expect(await mod2.act('answerAppeal', grant)).toBe('ok');
  });

  test.for(['site', 'command line'])('a moderator cannot end a suspension that an operator made on the %s', async (where) => {
    const [ben, { system, root, mod }] = [await join(), site];
    if (where === 'site') await decide(root, ben, 'SUSPEND');
    else await system.runOperation({ job: 'suspend-user', arguments: { handle: ben.handle } }, quietOperation);
    const grant = await appeal(ben);
    expect(await decide(mod, ben, 'RESTORE')).toBe('suspended-by-operator');
    expect(await decide(mod, ben, 'SUSPEND', 'hours: 1')).toBe('suspended-by-operator');
    expect(await mod.act('answerAppeal', grant)).toBe('suspended-by-operator');
    expect(await root.act('answerAppeal', grant)).toBe('ok');
    expect([await decide(mod, ben, 'SUSPEND'), await decide(site.mod2, ben, 'RESTORE')]).toEqual(['ok', 'ok']);
  });

  test("a reset link requires reauthentication, so that a moderator's stolen token cannot take over accounts", async () => {
    const ben = await join();
    expect(await site.mod.act('giveResetLink', `handle: "${ben.handle}" password: "not the password"`)).toBe('wrong-credentials');
  });

  test('a pending application counts toward the moderation queue', async () => {
    const before = await waitingFor(site.mod);
    await site.root.ask('mutation { setJoining(way: APPROVAL) { userErrors { code } } }');
    await visitor().act('register', `handle: "applicant" password: "${password}" reason: "I like birds"`);
    expect(await waitingFor(site.mod)).toBe(before + 1);
  });
});

test('verify finds that the rows match the log', async () => {
  const { log, readSide } = site.system.node;
  await site.system.caughtUp();
  const { faults } = await verifySystem({ log, database: readSide!.database }, { sample: { users: 1, seed: 1 } }, quietOperation);
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
});
