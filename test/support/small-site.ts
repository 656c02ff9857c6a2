import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { silentLogger } from '../../src/platform/logger.ts';
import { findEmbeddedPostgres } from '../../src/projections/postgres/embedded/server.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import { gql, register } from './graphql-client.ts';
import { appAt } from './mastodon-app.ts';
import { newApp } from './oauth-app.ts';
import { userClient } from './user-client.ts';
import { download, formOf, postImages, sample, upload } from './images.ts';
import type { TestPostgres } from './postgres.ts';
import { runScripted, runStarling } from './starling-process.ts';
import { eventually } from './wait-for.ts';

export type SmallSite = Awaited<ReturnType<typeof fillSmallSite>>;

/** Gives a running system data outside the log. All deleted content contains the word "erased". */
export async function fillSmallSite(url: string, dataDirectory: string) {
  const password = 'correct horse battery';
  const [ada, ben] = [await register(url, 'ada'), await register(url, 'ben')];
  const uploadWithAltText = async (token: string, description: string, purpose = 'post') =>
    (await upload(url, token, formOf(sample('location.jpg'), { description, purpose }))).id;
  const pictureId = await uploadWithAltText(ada.token, 'kept');
  await postImages(url, ada.token, [{ id: pictureId }]);
  const { post } = await postImages(url, ada.token, [{ id: await uploadWithAltText(ada.token, 'erased post') }]);
  await userClient(url, 'ada', ada.token).act('deletePost', `id: "${post.id}"`);
  const leaving = userClient(url, 'ben', ben.token);
  await leaving.act('updateProfile', `avatar: "${await uploadWithAltText(ben.token, 'erased avatar', 'avatar')}"`);
  await leaving.act(
    'sendMessage',
    `to: ["ada"], text: "erased", media: [{ id: "${await uploadWithAltText(ben.token, 'erased message')}" }]`,
  );
  await uploadWithAltText(ben.token, 'erased upload');
  await leaving.act('deleteAccount', `password: "${password}"`);
  const appToken = await (await newApp(url)).logIn(ada.token);

  // Confirming an address would need a mail server. Ben's rows are those that the cleanup has not reached yet.
  const database = await openDatabase((await findEmbeddedPostgres(join(dataDirectory, 'postgres')))!, { logger: silentLogger });
  const text = `insert into starling.addresses values ('${ada.userId}', 'ada@example.org', 'en'), ('${ben.userId}', 'erased@example.org', 'en');
    insert into starling.sessions (token_hash, user_id, created_at, expires_at, device) values ('b', '${ben.userId}', 0, 9e12, 'erased');
    insert into starling.push_subscriptions values ('b', '{"auth": "erased"}')`;
  await database.query({ text }).finally(() => database.close());
  await runStarling(['registration', 'approval', '--data', dataDirectory]);
  const { code } = JSON.parse((await runScripted(['invitation', 'create', '--json', '--data', dataDirectory])).results) as { code: string };
  await gql(url, `mutation { register(input: { handle: "cyd", password: "${password}", reason: "hello" }) { token } }`);

  /** Reads the state that users would notice if it were lost. */
  async function inspect(at: string) {
    await eventually(async () => (await fetch(`${at}/readyz`)).ok, 'the read models are built', 60_000);
    const { position } = (await gql(at, 'mutation { changePrivacy(input: { notSuggested: true }) { position } }', {}, ada.token))
      .changePrivacy;
    await gql(at, `{ privacy(atLeast: "${position}") { notSuggested } }`, {}, ada.token);
    return {
      ...(await gql<object>(at, `{ email { address } about { joining } invitationValid(code: "${code}") }`, {}, ada.token)),
      applicant: await userClient(at, 'cyd').act('login', `handle: "cyd", password: "${password}"`),
      app: (await appAt(at, appToken).get('apps/verify_credentials')).name,
      picture: (await download(`${at}/media/${pictureId}/original`)).status,
    };
  }
  return { inspect, pictureId, invitation: code };
}

export const wholeSmallSite = {
  email: { address: 'ada@example.org' },
  about: { joining: 'APPROVAL' },
  invitationValid: true,
  applicant: 'application-pending',
  app: 'Perch',
  picture: 200,
};

export const siteKeyOf = (dataDirectory: string): Promise<string> => readFile(join(dataDirectory, 'site.key'), 'utf8');

/** The DATABASE_URL of a new, empty database. */
export async function newDatabaseUrl(postgres: TestPostgres): Promise<string> {
  const { target } = await postgres.createDatabase();
  return `postgresql:///${target.database}?user=${target.user}&host=${encodeURIComponent(target.host)}`;
}
