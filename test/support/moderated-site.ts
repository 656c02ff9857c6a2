import { afterAll, beforeAll } from 'vitest';
import { gqlResponse, register } from './graphql-client.ts';
import { tokenOf } from './lived-in/log-in.ts';
import { password } from './lived-in/people.ts';
import { appAt } from './mastodon-app.ts';
import { userClient } from './user-client.ts';
import { formOf, sample, upload } from './images.ts';
import { startWholeSystem, type WholeSystem } from './whole-system.ts';

export const quietOperation = { signal: new AbortController().signal, report: () => undefined };

export type Member = ReturnType<typeof memberOf>;

/** A user whose writes wait for the read model. */
function memberOf(system: WholeSystem, handle: string, token: string) {
  const [url] = system.urls;
  const client = userClient(url, handle, token);
  return {
    ...client,
    token,
    app: appAt(url, token),
    /** Returns `ok`, or the code of the error. */
    async act(mutation: string, input = ''): Promise<string> {
      const { data, errors } = await gqlResponse(
        url,
        `mutation { it: ${mutation}(input: { ${input} }) { userErrors { code } } }`,
        {},
        token,
      );
      await system.caughtUp();
      return errors[0]?.extensions?.code ?? data.it.userErrors[0]?.code ?? 'ok';
    },
    upload: (purpose = 'post') => upload(url, token, formOf(sample('location.jpg'), { purpose })),
  };
}

/** Starts one system for the current test file, with the operator `root` and the moderators `mod` and `mod2`. */
export function useModeratedSite(settings: Parameters<typeof startWholeSystem>[0] = {}) {
  const site = {} as { system: WholeSystem; root: Member; mod: Member; mod2: Member };
  let count = 0;

  async function join(handle = `user${(count += 1)}`): Promise<Member> {
    const { token } = await register(site.system.urls[0], handle, password);
    return memberOf(site.system, handle, token);
  }

  async function caseOf(viewer: Member, { handle }: Member, fields: string, postId?: string) {
    const query = `query ($postId: ID) { moderation { case(handle: "${handle}", postId: $postId) { ${fields} } } }`;
    return (await viewer.ask(query, { postId })).moderation.case;
  }

  async function decide(moderator: Member, target: Member, measures: string, more = ''): Promise<string> {
    const seen = JSON.stringify((await caseOf(moderator, target, 'person { lastDecision }')).person.lastDecision);
    return moderator.act(
      'decide',
      `handle: "${target.handle}" measures: [${measures}] seen: ${seen} words: "${measures && 'Please stop.'}" ${more}`,
    );
  }

  beforeAll(async () => {
    site.system = await startWholeSystem({ ...settings, operators: 'root' });
    await site.system.runOperation({ job: 'create-user', arguments: { handle: 'root', password } }, quietOperation);
    site.root = memberOf(site.system, 'root', await tokenOf(site.system.urls[0], 'root'));
    for (const handle of ['mod', 'mod2'] as const) {
      site[handle] = await join(handle);
      await site.root.act('setModerator', `handle: "${handle}" moderator: true`);
    }
  });
  afterAll(() => site.system?.stop());
  return { site, join, caseOf, decide };
}
