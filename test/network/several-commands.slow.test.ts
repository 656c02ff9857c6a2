import { isDeepStrictEqual } from 'node:util';
import { afterEach, describe, expect, test, vi } from 'vitest';
import type { Command } from '../../src/actors/decider.ts';
import { createNetworkContext } from '../../src/api/context.ts';
import { limits } from '../../src/config/limits.ts';
import type { UserId } from '../../src/events/ids.ts';
import type { CommandResult } from '../../src/gateway/context.ts';
import type { Session } from '../../src/gateway/sessions/sessions.ts';
import { gql, gqlResponse } from '../support/graphql-client.ts';
import type { Member } from '../support/moderated-site.ts';
import { serverKey } from '../support/server-api.ts';
import { useClubSite } from './content/channels/club-site.ts';

// Every request that sends several commands has a scenario here. Each is run once undisturbed, and then again for each of its commands:
// with that command's rate limit used up, and with the gateway failing just before it. The log then holds what a crash would leave.

const perHour = 12;
const { site, join, decide, caseOf } = useClubSite({
  serverKeys: serverKey,
  rates: `follows=${perHour},profile=${perHour},commands=${perHour}`,
});
afterEach(() => void vi.restoreAllMocks());

interface Attempt {
  /** Sends the request, and returns whether it succeeded. It is the same request each time. */
  run(): Promise<boolean>;
  /** What users see of it, without ids. */
  observe(): Promise<unknown>;
}

interface Scenario {
  prepare(user: Member): Promise<Attempt>;
  /** What an interruption may leave, besides the states before and after. */
  readonly harmless: readonly unknown[];
}

const succeeds = async (outcome: Promise<string>) => /^(?:ok|200)/.test(await outcome);

async function actAsProduct(mutation: string, input: string): Promise<string> {
  const document = `mutation { it: ${mutation}(input: { ${input} }) { userErrors { code } } }`;
  const { data, errors } = await gqlResponse(site.system.urls[0], document, {}, serverKey);
  return errors[0]?.extensions?.code ?? data.it.userErrors[0]?.code ?? 'ok';
}

async function prepareChannel(user: Member, access: string, role: string) {
  const create = `mutation { createChannel(input: { name: "Club", access: ${access} }) { channel { id } } }`;
  const { id } = (await gql(site.system.urls[0], create, {}, serverKey)).createChannel.channel;
  const setRole = (wanted: string, more = '', { handle } = user) =>
    actAsProduct('setChannelRole', `id: "${id}" user: "${handle}" role: ${wanted} ${more}`);
  expect(await setRole(role)).toBe('ok');
  const observe = async () => (await user.ask(`{ channel(id: "${id}") { viewerRole } }`)).channel?.viewerRole ?? 'NONE';
  return { id, setRole, observe };
}

const admission = (access: string, from: string, to: string, harmless: string[]): Scenario => ({
  harmless,
  async prepare(user) {
    const { setRole, observe } = await prepareChannel(user, access, from);
    return { run: () => succeeds(setRole(to, 'commandId: "once"')), observe };
  },
});

async function followOne(user: Member): Promise<string> {
  const { id } = await (await join()).app.get('accounts/verify_credentials');
  await user.app.post(`accounts/${id}/follow`);
  return id;
}

async function muteSnow({ app, act }: Member) {
  await act('muteWord', 'word: "snow"');
  const observe = async () => (await app.get('/api/v2/filters')).map(({ title }: { title: string }) => title);
  return { path: `/api/v2/filters/${(await app.get('/api/v2/filters'))[0].id}`, observe };
}

const scenarios: Readonly<Record<string, Scenario>> = {
  createChannel: {
    harmless: [['INVITED']],
    prepare: async (user) => ({
      run: () => succeeds(user.act('createChannel', `name: "${user.handle}" access: APPROVAL commandId: "once"`)),
      async observe() {
        const { channels } = await user.ask('{ channels(first: 100) { edges { node { name viewerRole } } } }');
        return channels.edges.flatMap(({ node }: { node: Record<string, string> }) =>
          node['name'] === user.handle ? node['viewerRole'] : [],
        );
      },
    }),
  },
  changeHandle: {
    harmless: [],
    prepare: async (user) => ({
      run: () => succeeds(user.act('changeHandle', `handle: "${user.handle}.new" commandId: "once"`)),
      observe: async () => (await user.ask('{ viewer { handle } }')).viewer.handle.replace(user.handle, ''),
    }),
  },
  'joinChannel with an invitation': {
    harmless: [],
    async prepare(user) {
      const { id, observe } = await prepareChannel(user, 'INVITATION', 'INVITED');
      return { run: () => succeeds(user.act('joinChannel', `id: "${id}" commandId: "once"`)), observe };
    },
  },
  'decideChannel, taking over an open channel': {
    harmless: ['NONE'],
    async prepare(user) {
      const { id, observe } = await prepareChannel(user, 'OPEN', 'BANNED');
      await site.root.act('setModerator', `handle: "${user.handle}" moderator: true`);
      const input = `id: "${id}" measures: [REPLACE_MANAGERS] manager: "${user.handle}" commandId: "once"`;
      return { run: () => succeeds(user.act('decideChannel', input)), observe };
    },
  },
  'setChannelRole from NONE to MEMBER': admission('INVITATION', 'NONE', 'MEMBER', ['INVITED']),
  'setChannelRole from BANNED to MANAGER': admission('APPROVAL', 'BANNED', 'MANAGER', ['INVITED']),
  'setChannelRole in an open channel': admission('OPEN', 'BANNED', 'MANAGER', ['INVITED', 'MEMBER']),
  'setChannelRole from INVITED to MEMBER': admission('INVITATION', 'INVITED', 'MEMBER', []),
  unmuteWord: {
    harmless: [[['snow']]],
    async prepare({ app, act }) {
      await act('muteWord', 'word: "snow"');
      const context = ['home', 'notifications', 'public', 'thread', 'account'];
      await app.post('/api/v2/filters', {
        title: 'Winter',
        context,
        filter_action: 'hide',
        keywords_attributes: [{ keyword: 'snow', whole_word: true }],
      });
      const keywordsOf = ({ keywords }: { keywords: { keyword: string }[] }) => keywords.map(({ keyword }) => keyword);
      return {
        run: () => succeeds(act('unmuteWord', 'word: "snow"')),
        observe: async () => (await app.get('/api/v2/filters')).map(keywordsOf).toSorted(),
      };
    },
  },
  'PUT filters/:id of a muted word': {
    harmless: [],
    async prepare(user) {
      const { path, observe } = await muteSnow(user);
      return { run: () => succeeds(user.app.refusal('PUT', path, { title: 'Winter' })), observe };
    },
  },
  'DELETE filters/:id of a muted word': {
    harmless: [],
    async prepare(user) {
      const { path, observe } = await muteSnow(user);
      return { run: () => succeeds(user.app.refusal('DELETE', path)), observe };
    },
  },
  'PATCH accounts/update_credentials': {
    harmless: [
      ['Ann', 'public', false],
      ['Ann', 'public', true],
    ].map(([name, privacy, sensitive]) => ({ name, privacy, sensitive, locked: false })),
    prepare: async ({ app, handle }) => ({
      run: () =>
        succeeds(
          app.refusal('PATCH', 'accounts/update_credentials', {
            display_name: 'Ann',
            locked: true,
            source: { privacy: 'public', sensitive: true },
          }),
        ),
      async observe() {
        const { display_name, locked, source } = await app.get('accounts/verify_credentials');
        return { name: display_name.replace(handle, ''), privacy: source.privacy, sensitive: source.sensitive, locked };
      },
    }),
  },
  'POST accounts/:id/follow with options': {
    harmless: [{ following: true, notifying: false }],
    async prepare({ app }) {
      const { id } = await site.mod.app.get('accounts/verify_credentials');
      return {
        run: () => succeeds(app.refusal('POST', `accounts/${id}/follow`, { notify: true })),
        async observe() {
          const [{ following, notifying }] = await app.get(`accounts/relationships?id=${id}`);
          return { following, notifying };
        },
      };
    },
  },
  'PUT statuses/:id with a quote policy': {
    harmless: [['<p>New</p>', ['public']]],
    async prepare({ app }) {
      const { id } = await app.post('statuses', { status: 'Old' });
      return {
        run: () => succeeds(app.refusal('PUT', `statuses/${id}`, { status: 'New', quote_approval_policy: 'nobody' })),
        observe: () => app.get(`statuses/${id}`).then(({ content, quote_approval }) => [content, quote_approval.automatic]),
      };
    },
  },
  'PUT lists/:id': {
    harmless: [['New', 'list']],
    async prepare({ app }) {
      const { id } = await app.post('lists', { title: 'Old', replies_policy: 'list' });
      return {
        run: () => succeeds(app.refusal('PUT', `lists/${id}`, { title: 'New', replies_policy: 'none' })),
        observe: () => app.get(`lists/${id}`).then(({ title, replies_policy }) => [title, replies_policy]),
      };
    },
  },
  'POST lists/:id/accounts': {
    harmless: [1],
    async prepare(user) {
      const [{ app }, account_ids] = [user, [await followOne(user), await followOne(user)]];
      const path = `lists/${(await app.post('lists', { title: 'Friends' })).id}/accounts`;
      return { run: () => succeeds(app.refusal('POST', path, { account_ids })), observe: async () => (await app.get(path)).length };
    },
  },
};

async function start({ prepare }: Scenario) {
  vi.restoreAllMocks();
  const user = await join();
  const attempt = await prepare(user);
  const observe = () => site.system.caughtUp().then(attempt.observe);
  return { user, run: attempt.run, observe, before: await observe() };
}

/** Returns the commands that reach an actor from now on. The one with the index `failing`, and all after it, do not. */
function interceptCommands(failing = Infinity): Command[] {
  const { commands } = site.system.node;
  const [send, sent] = [commands.send.bind(commands), [] as Command[]];
  const spy = vi.spyOn(commands, 'send').mockImplementation(async (userId, command, options) => {
    if (sent.length < failing) return (sent.push(command), send(userId, command, options));
    spy.mockRestore();
    return { reply: { outcome: 'unknown' }, commandId: options?.commandId ?? ('lost' as never) };
  });
  return sent;
}

/** Uses up the user's allowance for a command, without sending it. */
async function exhaustLimit(user: Member, command: Command): Promise<void> {
  const { services, urls } = site.system;
  const session = { userId: (await user.ask('{ viewer { id } }')).viewer.id as UserId } as Session;
  const context = createNetworkContext(services, session, { address: '127.0.0.1', publicUrl: urls[0] });
  for (let count = 0; count < perHour; count += 1)
    await services.gate!(context, command, async () => ({ accepted: true }) as CommandResult);
}

describe.for(Object.entries(scenarios))('%s', ([, scenario]) => {
  test('is refused whole or not at all, and an interruption leaves nothing harmful, which a retry completes', async () => {
    const undisturbed = await start(scenario);
    const commands = interceptCommands();
    expect(await undisturbed.run()).toBe(true);
    const after = await undisturbed.observe();
    expect([commands.length > 1, isDeepStrictEqual(after, undisturbed.before)]).toEqual([true, false]);

    for (const [index, command] of commands.entries()) {
      const limited = await start(scenario);
      await exhaustLimit(limited.user, command);
      const expected = (await limited.run()) ? after : limited.before;
      expect(await limited.observe(), `without an allowance for ${command.type}`).toEqual(expected);
      if (index === 0) continue;

      const { run, observe, before } = await start(scenario);
      interceptCommands(index);
      expect(await run()).toBe(false);
      expect([before, ...scenario.harmless], `interrupted before ${command.type}`).toContainEqual(await observe());
      expect([await run(), await observe()], `retried after ${command.type}`).toEqual([true, after]);
    }
  });
});

test('setChannelRole keeps a ban if it is refused, and a late retry does not bring back a removed member', async () => {
  const user = await join();
  const { id, setRole, observe } = await prepareChannel(user, 'APPROVAL', 'NONE');
  expect([await setRole('MEMBER', 'commandId: "add"'), await setRole('BANNED'), await setRole('MEMBER', 'commandId: "add"')]).toEqual([
    'ok',
    'ok',
    'ok',
  ]);
  const roles = [
    ['MEMBER', 'again'],
    ['MANAGER', 'promote'],
    ['MEMBER', 'again'],
    ['BANNED', 'ban'],
    ['MANAGER', 'promote'],
  ];
  for (const [role, commandId] of roles) expect(await setRole(role!, `commandId: "${commandId}"`)).toBe('ok');
  for (let count = 0; count < limits.channelManagersMax; count += 1) {
    const userId = `0c0c0c0c-0000-5000-8000-${String(count).padStart(12, '0')}` as UserId;
    await site.system.node.commands.send(id, { type: 'SetChannelRole', userId, role: 'MANAGER', absent: [] });
  }
  expect([await setRole('MANAGER'), await observe()]).toEqual(['too-many-channel-managers', 'BANNED']);
});

test('a member who is added again by two requests at once is a member, even if the slower one follows last', async () => {
  const { setRole, observe } = await prepareChannel(await join(), 'APPROVAL', 'MEMBER');
  await setRole('NONE');
  const { commands } = site.system.node;
  const send = commands.send.bind(commands);
  const spy = vi.spyOn(commands, 'send').mockImplementation(async (userId, command, options) => {
    if (command.type === 'FollowUser' && command.again) {
      spy.mockRestore();
      expect(await setRole('MEMBER')).toBe('ok');
    }
    return send(userId, command, options);
  });
  expect([await setRole('MEMBER'), await observe()]).toEqual(['ok', 'MEMBER']);
});

test('an app adds nobody to a list if one of the accounts cannot be added', async () => {
  const user = await join();
  const account_ids = [await followOne(user), (await site.mod.app.get('accounts/verify_credentials')).id];
  const path = `lists/${(await user.app.post('lists', { title: 'Friends' })).id}/accounts`;
  expect([await user.app.refusal('POST', path, { account_ids }), await user.app.get(path)]).toEqual([expect.stringMatching(/^4/), []]);
});

test('a repeated request that creates something writes nothing', async () => {
  const [user, other, third] = [await join(), await join(), await join()];
  const { id } = await prepareChannel(user, 'OPEN', 'MANAGER');
  await decide(site.mod, user, 'WARN');
  const { lastDecision } = (await caseOf(site.mod, user, 'person { lastDecision }')).person;
  const requests: readonly (readonly [Member, string, string])[] = [
    [user, 'createChannel', 'name: "Once" access: OPEN'],
    [user, 'createChannelLink', `id: "${id}"`],
    [user, 'createList', 'title: "Once"'],
    [user, 'createFilter', 'title: "Once" seconds: 3600 keywords: [{ keyword: "once" }]'],
    [user, 'report', `handle: "${other.handle}" reason: "Once"`],
    [user, 'appeal', `decisionId: "${lastDecision}" words: "Once"`],
    [user, 'sendMessage', `to: ["${other.handle}", "${third.handle}"] newGroup: true text: "Once"`],
    [site.mod, 'createInvitation', 'note: "Once"'],
    [site.mod, 'publishAnnouncement', 'text: "Once"'],
    [site.mod, 'makeNote', `handle: "${other.handle}" words: "Once"`],
  ];
  for (const [sender, mutation, input] of requests) {
    const send = async () => [await sender.act(mutation, `${input} commandId: "${mutation}"`), await site.system.services.logTail()];
    const [, end] = await send();
    expect(await send(), mutation).toEqual(['ok', end]);
  }
});
