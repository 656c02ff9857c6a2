import { expect } from 'vitest';
import { gql } from '../graphql-client.ts';
import { formOf, sample, upload } from '../images.ts';
import { runScripted } from '../starling-process.ts';
import { eventually } from '../wait-for.ts';
import { Markers, type Fate } from './markers.ts';
import { findUnmarkedFields, readPersonalValues } from './personal-fields.ts';
import { clientOf, password, toLiteral, type Client, type Site } from './site.ts';
import { writers, type MarkedUser } from './user-content.ts';
import { markRemoteContent } from './remote-content.ts';
import { noPassword } from '../../../src/network/identity/accounts/login-methods.ts';

// Three users create the same content. `keeper` keeps it, `remover` removes each item, and `leaver` deletes the account.
// The posts of `reported` are deleted too, but moderation holds them.

export interface MarkedSite {
  readonly markers: Markers;
  readonly imageIds: Readonly<Record<Fate, string[]>>;
  readonly keeper: Client;
  /** Deletes everything whose fate is `erased`. Fails if an event has a personal field that no marker covers. */
  deleteContent(): Promise<void>;
}

/** Clients cannot choose these values, so the stored values serve as markers. */
const generatedFields = new Set(['passwordHash', 'codeHash', 'identity', 'credentialId', 'publicKey', 'digest']);

/** Fills every personal field of a new site with a marker, through its APIs. */
export async function markSite(site: Site): Promise<MarkedSite> {
  const markers = new Markers();
  const imageIds: MarkedSite['imageIds'] = { erased: [], kept: [] };
  const anonymous = clientOf(site);

  async function signUp(handle: string, content: Fate, account: Fate): Promise<MarkedUser> {
    const mark = (label: string): string => markers.add(content, `${handle}: ${label}`);
    const { token } = await anonymous.send('register', { handle, password, name: mark('name') }, 'token position');
    return {
      ...clientOf(site, token),
      handle,
      mark,
      markPermanent: (label) => markers.add(account, `${handle}: ${label}`),
      trackImage: (id) => void imageIds[content].push(id),
      async upload(label, purpose = 'post') {
        const { id, error } = await upload(site.url, token, formOf(sample('location.jpg'), { purpose, description: mark(label) }));
        expect(error).toBeUndefined();
        imageIds[content].push(id);
        return id;
      },
    };
  }

  async function markGeneratedValues(fate: Fate, owner: string): Promise<void> {
    for (const { name, field, value, handle } of await readPersonalValues(site))
      if (handle?.split('@')[0] === owner && generatedFields.has(field) && value !== noPassword)
        markers.add(fate, `${handle}: ${name}`, value as string);
  }

  expect(await runScripted(['user', 'create', 'operator', '--data', site.directory], `${password}\n`)).toMatchObject({ exitCode: 0 });
  const operator = clientOf(site, (await anonymous.send('login', { handle: 'operator', password }, 'token')).token);
  await operator.mutate('setLinkPreviews(enabled: true)');
  const keeper = await signUp('keeper', 'kept', 'kept');
  const remover = await signUp('remover', 'erased', 'kept');
  const leaver = await signUp('leaver', 'erased', 'erased');
  const removals: (() => Promise<unknown>)[] = [];
  for (const user of [keeper, remover, leaver]) {
    await operator.send('follow', { handle: user.handle }, 'position');
    for (const write of Object.values(writers)) {
      const remove = await write(user, site);
      if (user === remover) removals.push(remove);
    }
  }
  await leaver.upload('unposted image');
  await leaver.send('updateProfile', { name: leaver.mark('second name') });
  await keeper.send('setPrivateNote', { handle: 'leaver', text: leaver.mark("another user's note") });
  removals.push(await markRemoteContent(site, markers));
  const alias = `leaver@${site.peer.host}`;
  for (const user of [remover, leaver]) await user.send('addAccountAlias', { address: alias });
  removals.push(() => remover.send('removeAccountAlias', { handle: alias }));
  await markModeration(operator, leaver, markers);
  await markHeldPosts(operator, keeper, await signUp('reported', 'kept', 'kept'));
  removals.push(await markAdministration(operator, site, markers));
  await leaver.send('changePassword', { oldPassword: password, newPassword: `new ${password}` }, 'position');
  removals.push(() => leaver.send('deleteAccount', { password: `new ${password}` }, 'position'));
  await markGeneratedValues('kept', 'keeper');
  await markGeneratedValues('erased', 'remover');
  await markGeneratedValues('erased', 'leaver');

  return {
    markers,
    imageIds,
    keeper,
    async deleteContent() {
      for (const remove of removals) await remove();
      expect(findUnmarkedFields(await readPersonalValues(site), markers), 'add a marker in user-content.ts').toEqual([]);
    },
  };
}

/** Leaves a closed case, whose decisions outlive the account. */
async function markModeration(operator: Client, { handle, mark, send, query }: MarkedUser, markers: Markers): Promise<void> {
  await operator.send('removeTrend', { tag: markers.add('kept', 'removed trend') });
  await operator.send('makeNote', { handle, words: mark("moderator's note") });
  await operator.mutate(
    `decide(input: { handle: "${handle}", measures: [WARN], words: "${markers.add('kept', 'decision')}" })`,
    'position',
  );
  const { decisionId } = await eventually(
    async () => (await query('standing { history { decisionId } }')).standing.history[0],
    'the warning',
  );
  await send('appeal', { decisionId, words: mark('appeal') }, 'position');
  await operator.send(
    'answerAppeal',
    { handle, decisionId, granted: false, words: markers.add('kept', 'reply to the appeal') },
    'position',
  );
}

async function markHeldPosts(
  operator: Client,
  reporter: MarkedUser,
  { handle, mark, send, upload: uploadImage }: MarkedUser,
): Promise<void> {
  async function post(label: string): Promise<string> {
    const input = { text: mark(label), media: [{ id: await uploadImage(`image of the ${label}`) }] };
    return (await send('createPost', input, 'post { id } position')).post.id;
  }
  const id = await post('reported post');
  await reporter.send('report', { postId: id, reason: reporter.mark('reason for a report') });
  await send('deletePost', { id });
  await operator.mutate(
    `decide(input: { handle: "${handle}", postId: "${await post('removed post')}", measures: [DELETE], words: "Spam" })`,
  );
}

/** Returns a function that removes the announcement, revokes the invitation and refuses the application. */
async function markAdministration(operator: Client, site: Site, markers: Markers): Promise<() => Promise<void>> {
  const mark = (label: string): string => markers.add('erased', label);
  const announcement = await operator.send('publishAnnouncement', { text: mark('announcement') }, 'id');
  const { version } = (await operator.query('about { version }')).about;
  const former = { description: mark('site: description'), contact: mark('site: contact'), privacy: mark('site: privacy') };
  for (const [index, texts] of [former, { description: '', contact: '', privacy: '' }].entries())
    await operator.send('describeSite', { name: 'Marked', rules: [], language: 'en', version: version + index, ...texts });
  await operator.mutate('setJoining(way: APPROVAL)');
  const { code } = (await operator.send('createInvitation', { note: mark('invitation note') }, 'invitation { code }')).invitation;
  markers.add('erased', 'invitation code', code);
  const [name, reason, email] = [mark('applicant: name'), mark('applicant: reason'), `${mark('applicant: address')}@example.org`];
  await gql(site.url, `mutation { register(input: ${toLiteral({ handle: 'applicant', password, name, reason, email })}) { token } }`);
  const [{ id }] = (await operator.query('applications { id }')).applications;
  return async () => {
    await operator.send('removeAnnouncement', { id: announcement.id });
    await operator.mutate(`endInvitation(code: "${code}")`);
    await operator.mutate(`refuseApplication(id: "${id}")`);
  };
}
