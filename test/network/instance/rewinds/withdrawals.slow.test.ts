import { beforeAll, expect, test } from 'vitest';
import { formatPosition } from '../../../../src/events/position.ts';
import { password } from '../../../support/lived-in/people.ts';
import { useModeratedSite, type Member } from '../../../support/moderated-site.ts';
import { recoverCopy, runQuietly } from '../../../support/recover-copy.ts';
import { userClient } from '../../../support/user-client.ts';

const { site, join, caseOf, decide } = useModeratedSite();
const newPassword = 'a later password';
let history: Awaited<ReturnType<typeof writeHistory>>;

async function writeHistory() {
  const [ada, ben, cyd, dan, eve] = [await join('ada'), await join('ben'), await join('cyd'), await join('dan'), await join('eve')];
  const poll = { options: ['yes', 'no'], seconds: 3_600 };
  const [regretted, typo, spam] = [await ada.post('Regretted'), await ada.post('Call 555 0100', { poll }), await dan.post('Spam')];
  await cyd.post('By cyd');
  const sent = await ada.ask('mutation { sendMessage(input: { to: ["ben"], text: "Secret" }) { message { id } } }');
  expect(await ben.act('like', `id: "${typo.id}"`)).toBe('ok');
  const point = formatPosition((await site.system.services.logTail())!);

  await ada.post('Later');
  const results = [
    await ada.act('deletePost', `id: "${regretted.id}"`),
    await ada.act('editPost', `id: "${typo.id}" text: "Call me"`),
    await ada.act('closePoll', `id: "${typo.id}"`),
    await ada.act('deleteMessage', `id: "${sent.sendMessage.message.id}"`),
    await ada.act('updateProfile', `name: "Anonymous" avatar: "${(await ada.upload('avatar')).id}"`),
    await ben.act('unlike', `id: "${typo.id}"`),
    await ben.act('report', `postId: "${spam.id}" reason: "Spam"`),
    await ben.act('changePassword', `oldPassword: "${password}" newPassword: "${newPassword}"`),
    await cyd.act('deleteAccount', `password: "${password}"`),
    await decide(site.mod, dan, 'DELETE, LIMIT', `postId: "${spam.id}"`),
    await decide(site.mod2, eve, 'SUSPEND'),
  ];
  expect(results).toEqual(results.map(() => 'ok'));
  return { point, ada, ben, dan, eve, typo };
}

beforeAll(async () => void (history = await writeHistory()));

async function recover(...options: string[]) {
  const { system, data, output } = await recoverCopy(site.system, [history.point, ...options], { operators: 'root' });
  const as = ({ handle, token }: Pick<Member, 'handle'> & { token?: string }) => userClient(system.urls[0], handle, token);
  const { publicTimeline } = await as({ handle: '' }).ask('{ publicTimeline { edges { node { text } } } }');
  const verified = await runQuietly('verify', '--media', '--data', data);
  expect(verified.code, verified.output).toBe(0);
  return {
    as,
    output,
    texts: publicTimeline.edges.map(({ node }: { node: { text: string } }) => node.text).toSorted(),
    logIn: (handle: string, secret: string) => as({ handle }).act('login', `handle: "${handle}" password: "${secret}"`),
    personOf: async (member: Member) =>
      (await caseOf(as(site.root) as Member, member, 'person { limited suspended lastDecision history { kind by } }')).person,
  };
}

test('a recovery loses later additions, but revives nothing that was taken back', async () => {
  const { ada, dan, eve, typo } = history;
  const { as, output, texts, logIn, personOf } = await recover();
  expect(output).toContain('  @ada: 1 post deletion; 1 post edit; 1 closed poll; 1 message deletion; 1 profile change\n');
  expect(output).toContain('  by:@mod, by:@mod2  to undo');
  expect(output).not.toMatch(/lacks the files/);

  expect(texts).toEqual(['Call me']);
  const found = await as(ada).ask(`{ viewer { name } post(id: "${typo.id}") { likeCount poll { ended } } user(handle: "cyd") { name } }`);
  expect(found).toEqual({ viewer: { name: 'Anonymous' }, post: { likeCount: 0, poll: { ended: true } }, user: null });
  expect(JSON.stringify(await as(ada).ask('{ conversations { edges { node { lastMessage { text } } } } }'))).not.toContain('Secret');
  const logins = [await logIn('ben', password), await logIn('ben', newPassword), await logIn('cyd', password)];
  expect(logins).toEqual(['wrong-credentials', undefined, 'wrong-credentials']);

  expect(await personOf(eve)).toMatchObject({ suspended: true, history: [{ kind: 'DECISION', by: 'mod2' }] });
  const { limited, lastDecision } = await personOf(dan);
  expect(limited).toBe(true);
  expect(await as(dan).act('appeal', `decisionId: "${lastDecision}" words: "It was no spam."`)).toBeUndefined();
});

test("the operator can undo the takeover of an account and a moderator's rampage, and nothing else", async () => {
  const { texts, logIn, personOf } = await recover('--undo-restrictions', '@ada,by:@mod');
  expect(texts).toEqual(['Call 555 0100', 'Regretted', 'Spam']);
  expect([await personOf(history.dan), await personOf(history.eve)]).toMatchObject([{ limited: false }, { suspended: true }]);
  expect(await logIn('ben', password)).toBe('wrong-credentials');
});
