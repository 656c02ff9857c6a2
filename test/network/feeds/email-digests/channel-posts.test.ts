import { afterAll, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { digestEvents } from '../../../../src/network/feeds/email-digests/events.ts';
import type { Restriction } from '../../../../src/network/model/declarations/undo-rule.ts';
import { queueDigests, sendDigests } from '../../../support/digests.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { startSmtpServer, type ReceivedMail } from '../../../support/smtp-server.ts';
import { useClubSite } from '../../content/channels/club-site.ts';

const smtp = await startSmtpServer();
afterAll(() => smtp.stop());
const { site, openClub } = useClubSite({ ...smtp.settings, rates: 'off' });

const addressOf = ({ handle }: Member) => `${handle}@example.org`;

async function subscribe(user: Member, input = ''): Promise<void> {
  await smtp.addConfirmedAddress(site.system.urls[0], user.token, addressOf(user), 'en');
  expect(await user.act('setEmailDigests', `enabled: true ${input}`)).toBe('ok');
}

async function deliver(user: Member): Promise<ReceivedMail[]> {
  await sendDigests(site.system, smtp);
  const mails: ReceivedMail[] = [];
  while (smtp.unreadOf(addressOf(user)).length > 0) mails.push(await smtp.next(addressOf(user)));
  return mails;
}

const quotesIn = (mails: readonly ReceivedMail[]) => mails.map(({ text }) => text.match(/(?<=^> ).*/gm));

test('emails each unread thread once, except to the members who left channels out', async () => {
  const { manager, ann, ben, post } = await openClub('INVITATION');
  await post(manager, 'before she asked');
  await subscribe(ann);
  await subscribe(ben, 'includeChannels: false');
  const thread = await post(manager, 'one');
  await queueDigests(site.system);
  await manager.post('a reply', { inReplyTo: thread.id });
  await post(ann, 'her own');
  await post(manager, `@${ann.handle} two`);
  await post(manager, 'the butler did it', { contentWarning: 'Spoiler' });
  const mails = await deliver(ann);
  expect(quotesIn(mails)).toEqual([[`@${ann.handle} two`, 'a reply', 'one']]);
  expect(mails[0]!.text).toContain(`${manager.handle} posted in the channel “The <Committee>”\nThe post has a content warning: Spoiler`);
  expect(mails[0]!.parsed.html).not.toMatch(/butler|<Committee>/);
  expect(await deliver(ben)).toEqual([]);

  await post(manager, 'three');
  await post(manager, `@${ben.handle} four`);
  expect(quotesIn(await deliver(ann))).toEqual([[`@${ben.handle} four`, 'three']]);
  expect(quotesIn(await deliver(ben))).toEqual([[`@${ben.handle} four`]]);
});

test('emails the unread replies of a thread in order, and one reply to a member who only follows it', async () => {
  const { manager, ann, ben, post } = await openClub('INVITATION');
  const thread = await post(ben, 'agenda');
  await subscribe(ann);
  await subscribe(ben, 'includeChannels: false');
  const read = await manager.post('read', { inReplyTo: thread.id });
  await ann.act('like', `id: "${read.id}"`);
  for (const text of ['We vote tonight', 'two', 'three', 'four', 'five']) await manager.post(text, { inReplyTo: thread.id });
  const mails = await deliver(ann);
  expect(quotesIn(mails)).toEqual([['We vote tonight', 'two', 'three', 'four', 'five']]);
  expect(mails[0]!.text).toContain(`${manager.handle} replied in the channel “The <Committee>”`);
  expect(quotesIn(await deliver(ben))).toEqual([['five']]);
});

test('chat does not crowd out what a manager wrote, and an email that leaves replies out says so', async () => {
  const { manager, ann, ben, post } = await openClub('INVITATION');
  const thread = await post(ben, 'agenda');
  await subscribe(ann);
  await post(manager, 'The fees');
  for (let count = 0; count <= limits.digestItemsMax; count += 1) await ben.post(`chat ${count}`, { inReplyTo: thread.id });
  await manager.post('We vote now', { inReplyTo: thread.id });
  await post(ben, 'Coffee?');
  const mails = await deliver(ann);
  expect(quotesIn(mails)[0]!.slice(0, 5)).toEqual(['We vote now', 'The fees', 'Coffee?', 'chat 0', 'chat 1']);
  expect(mails[0]!.text).toContain('There is more');
});

test('a busy channel does not crowd out the others', async () => {
  const [{ ann, ben, post }, busy] = [await openClub('INVITATION'), await openClub('OPEN')];
  await busy.act(ann, 'joinChannel');
  await subscribe(ann);
  await post(ben, 'The meeting has moved');
  for (let count = 0; count <= limits.digestItemsMax; count += 1) await busy.post(busy.ben, 'chat');
  expect(quotesIn(await deliver(ann))[0]!.slice(0, 3)).toEqual(['chat', 'The meeting has moved', 'chat']);
});

test('a post writes nothing for a member who is already waiting for an email', async () => {
  const { manager, ann, post } = await openClub('OPEN');
  await subscribe(ann);
  async function postAndQueue() {
    await post(manager, 'news');
    await queueDigests(site.system);
    return site.system.services.database.query({ text: 'select xmin::text, xmax::text from starling.digests' });
  }
  const queued = await postAndQueue();
  expect([queued.length, await postAndQueue()]).toEqual([1, queued]);
  expect(quotesIn(await deliver(ann))).toEqual([['news', 'news']]);
});

test('emails open requests and invitations, and their answers, but not a stranger’s invitation', async () => {
  const { manager, ann, ben, outsider, setRole, act } = await openClub('APPROVAL');
  for (const user of [ann, ben]) await act(user, 'leaveChannel');
  await ann.act('follow', `handle: "${manager.handle}"`);
  for (const user of [manager, ann, ben, outsider]) await subscribe(user, 'includeChannels: false');
  for (const user of [ann, ben]) await setRole(user, 'INVITED');
  await act(outsider, 'joinChannel');
  const textsTo = async (user: Member) => (await deliver(user)).map(({ text }) => text);
  expect(await textsTo(manager)).toEqual([expect.stringContaining(`${outsider.handle} asked to join The <Committee>`)]);
  expect(await textsTo(ann)).toEqual([expect.stringContaining(`${manager.handle} invited you to The <Committee>`)]);
  expect(await textsTo(ben)).toEqual([]);
  await setRole(outsider, 'MEMBER');
  expect(await textsTo(outsider)).toEqual([expect.stringContaining('Your request to join The <Committee> was approved')]);
});

type Club = Awaited<ReturnType<typeof openClub>>;

test.each<[string, (club: Club) => Promise<string>]>([
  ['is removed', ({ ann, setRole }) => setRole(ann, 'NONE')],
  ['hides the channel from Home', ({ ann, act }) => act(ann, 'setChannelOptions', 'hideFromHome: true')],
  ['mutes the author', ({ ann, ben }) => ann.act('mute', `handle: "${ben.handle}"`)],
  ['mutes a word', ({ ann }) => ann.act('muteWord', 'word: "secret"')],
  ['turns the option off', ({ ann }) => ann.act('setEmailDigests', 'enabled: true')],
  ['loses the channel to a suspension', ({ id }) => site.root.act('suspendChannel', `id: "${id}" suspended: true`)],
  [
    'reads the post',
    async ({ ann, act, read }) =>
      act(ann, 'markChannelRead', `upTo: "${(await read(ann, 'posts { edges { cursor } }')).posts.edges[0].cursor}"`),
  ],
])('sends nothing to a member who %s after the email was queued', async (_, change) => {
  const club = await openClub('INVITATION');
  await subscribe(club.ann);
  await club.post(club.ben, 'secret');
  await queueDigests(site.system);
  expect(await site.system.services.database.query({ text: 'select from starling.digests' })).toHaveLength(1);
  expect(await change(club)).toBe('ok');
  expect(await deliver(club.ann)).toEqual([]);
});

test('lists a limited number of posts, and its link unsubscribes from them', async () => {
  const { ann, ben, post } = await openClub('OPEN');
  await subscribe(ann);
  const choice = () => ann.ask('{ emailDigests emailDigestsIncludeChannels }');
  expect(await choice()).toEqual({ emailDigests: true, emailDigestsIncludeChannels: true });
  await Promise.all(Array.from({ length: limits.digestItemsMax + 2 }, () => post(ben, 'news')));
  const mails = await deliver(ann);
  expect(quotesIn(mails)[0]).toHaveLength(limits.digestItemsMax);
  expect(mails[0]!.links).toContain(`${smtp.settings.publicUrl}/channels`);

  await post(ben, 'queued');
  await queueDigests(site.system);
  await fetch(mails[0]!.links.at(-1)!.replace(smtp.settings.publicUrl, site.system.urls[0]), { method: 'POST' });
  expect(await deliver(ann)).toEqual([]);
  expect(await choice()).toEqual({ emailDigests: false, emailDigestsIncludeChannels: false });
});

test('a recovery keeps the choice to stop them, but not the choice to get them', () => {
  const rule = digestEvents.EmailDigestsChosen.ifUndone as Restriction;
  const without = { type: 'EmailDigestsChosen', enabled: true };
  const including = { ...without, includesChannels: true };
  expect(rule.carryOver([without], [including], {} as never)).toEqual([without]);
  expect(rule.carryOver([including], [without], {} as never)).toEqual([]);
});
