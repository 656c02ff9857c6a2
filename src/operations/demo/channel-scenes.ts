import { suitsNotifications } from '../../network/content/notify-defaults/service.ts';
import type { ChannelRules, PostChannel } from '../../network/model/values/channel.ts';
import { handles, type Person } from './people.ts';
import type { Town } from './town.ts';

// The town's channels. `june_moves` is in three, has a request to answer in one, and is invited to a fourth. The texts were written by a
// language model.

export const channelScenes = [notices, choir, lighthouseCommittee, bookClub];

interface Club extends Partial<ChannelRules> {
  readonly name: string;
  readonly bio: string;
  readonly owner: Person;
  readonly members: readonly Person[];
}

type Line = readonly [author: Person, text: string];
type Thread = readonly [opening: Line, ...replies: Line[]];

async function openChannel(town: Town, key: string, { name, bio, owner, members, access = 'OPEN', posting = 'MEMBERS' }: Club) {
  const { send, sendTo, say, idOf } = town;
  const id = town.channelIdOf(key);
  const channel: PostChannel = { id, ...(access === 'OPEN' && { open: true }) };
  const ask = (person: Person) => send(person, { type: 'FollowUser', followeeId: id });
  const setRole = (person: Person, role: 'INVITED' | 'MEMBER' | 'MANAGER', more: { isWaiting?: true; notifies?: true } = {}) =>
    sendTo(id, { type: 'SetChannelRole', by: idOf(owner), userId: idOf(person), role, absent: [], ...more });
  const notifyDefault = suitsNotifications({ access, posting }) ? 'ON' : 'OFF';
  await sendTo(id, { type: 'CreateChannel', profile: { name, bio }, access, posting, notifyDefault, managerId: idOf(owner) });
  await Promise.all([owner, ...members].map(ask));
  await sendTo(id, { type: 'UseChannelInvitation', userId: idOf(owner) });
  if (access !== 'OPEN') for (const member of members) await setRole(member, 'MEMBER', { isWaiting: true });
  return {
    ask,
    setRole,
    /** Pins the first thread. Threads with more replies get more likes, so that Top differs from the newest posts. */
    async discuss(...threads: readonly Thread[]): Promise<void> {
      for (const [index, [[starter, opening], ...replies]] of threads.entries()) {
        const parent = await say(starter, opening, { channel });
        for (const [author, text] of replies) await say(author, text, { channel, parent });
        const fans = members.filter((member) => member !== starter && member !== 'june_moves');
        for (const fan of fans.slice(index, index + 1 + 2 * replies.length))
          await send(fan, { type: 'LikePost', ...parent.post, channelId: id });
        if (index === 0) await sendTo(id, { type: 'PinChannelPost', postId: parent.post.postId, pinned: true, deleted: [] });
      }
    },
  };
}

async function notices(town: Town): Promise<void> {
  const { discuss } = await openChannel(town, 'notices', {
    name: 'Harbour Notices',
    bio: 'Closures, tides and lost property, from the harbour office.',
    posting: 'MANAGERS',
    owner: 'jonkeeper',
    members: handles.filter((handle) => handle !== 'jonkeeper'),
  });
  await discuss(
    [['jonkeeper', 'The office is open from eight to noon. After that, wave at the lighthouse.']],
    [
      ['jonkeeper', 'Found on the slipway: one yellow boot, left foot, with a crab in it. #LostProperty'],
      ['hannah_teaches', 'The boot is one of ours. The crab is not.'],
    ],
    [['jonkeeper', 'Spring tide on Friday at 6:40. Move your cars off the quay, or they will move themselves.']],
    [
      ['jonkeeper', 'The fog horn will be tested at noon. It is not a comment on the choir.'],
      ['lena_and_luna', 'Luna will be joining in.'],
    ],
    [
      ['jonkeeper', 'The boat shed is closed on Saturday while we mend the roof.'],
      ['amara_sings', 'But it was our best percussionist.'],
    ],
  );
}

async function choir(town: Town): Promise<void> {
  const { discuss } = await openChannel(town, 'choir', {
    name: 'Harbour Choir',
    bio: 'Thursdays at seven in the boat shed. No audition, some draught.',
    owner: 'amara_sings',
    members: ['june_moves', 'mabel_1948', 'coach_ben', 'tessa_reads', 'tom_tides'],
  });
  await discuss(
    [['amara_sings', 'New here? Bring a pencil and a scarf. The key to the shed is under the second lobster pot.']],
    [
      ['tessa_reads', 'I have copied the alto part of the winter programme. Page three is upside down on purpose. #Rehearsal'],
      ['mabel_1948', 'It sounded better that way, dear.'],
    ],
    [
      ['amara_sings', 'This Thursday: sea shanties. We are short of tenors and of chairs. #Rehearsal'],
      ['june_moves', 'I can be a chair donor.'],
      ['tom_tides', 'I know the real words. You will not want them.'],
    ],
    [
      ['mabel_1948', 'Whose turn is it for biscuits? I ask as the person who always brings them.'],
      ['coach_ben', 'Mine. Do orange slices count?'],
      ['mabel_1948', 'No.'],
    ],
    [['coach_ben', 'Is shouting from the touchline a kind of tenor?']],
  );
}

async function lighthouseCommittee(town: Town): Promise<void> {
  const { ask, setRole, discuss } = await openChannel(town, 'committee', {
    name: 'Lighthouse Day Committee',
    bio: 'We plan the open day. Private, because of the surprise.',
    access: 'APPROVAL',
    owner: 'jonkeeper',
    members: ['june_moves', 'marlow_bakery', 'hannah_teaches'],
  });
  await setRole('june_moves', 'MANAGER');
  await discuss(
    [['jonkeeper', 'Minutes: the budget is 240, the steps are 112, and the surprise is still a secret.']],
    [
      ['marlow_bakery', 'Does anyone know how to carry a three-tier cake up a spiral staircase?'],
      ['hannah_teaches', 'Twenty-six children, one slice each.'],
      ['june_moves', 'I have forks.'],
    ],
    [
      ['hannah_teaches', 'The bunting is finished. It is eleven metres longer than the lighthouse is tall.'],
      ['jonkeeper', 'Then we go round twice.'],
    ],
  );
  await ask('petes_chess');
}

async function bookClub(town: Town): Promise<void> {
  const { setRole, discuss } = await openChannel(town, 'books', {
    name: 'Last Page Book Club',
    bio: 'One book a month. Spoilers are allowed, and so is not finishing.',
    access: 'INVITATION',
    owner: 'tessa_reads',
    members: ['bookshop_at_7', 'noor_writes'],
  });
  await discuss([
    ['tessa_reads', 'This month: the mystery with the missing last page. Bring your own ending. #NowReading'],
    ['noor_writes', 'I have written three. In two of them it was the ferry.'],
  ]);
  await setRole('june_moves', 'INVITED', { notifies: true });
}
