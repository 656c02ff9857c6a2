import type { ListId } from '../../network/feeds/lists/events.ts';
import type { MessageId } from '../../network/messaging/direct-messages/events.ts';
import { channelScenes } from './channel-scenes.ts';
import { handles, type Person } from './people.ts';
import type { Town } from './town.ts';

// Each scene demonstrates one feature, and all are visible to `june_moves`. The texts were written by a language model.

export const scenes = [
  hashtags,
  ...channelScenes,
  listsAndTags,
  messages,
  mutedWord,
  privateAccount,
  replyControls,
  hiddenReply,
  editAndQuote,
  poll,
];

async function hashtags({ say }: Town): Promise<void> {
  const posts: readonly (readonly [Person, string])[] = [
    ['harbour_market', 'Stalls open at eight. The cheese queue opened at seven. #MarketDay'],
    ['priya_grows', 'Bringing whatever the slugs have left. Small stall. #MarketDay'],
    ['kofi_rides', 'Twelve kilometres for one slice of plum cake. Fair. #MarketDay'],
    ['tom_tides', 'He has had three of my mackerel and has not said thank you. #SealWatch'],
    ['jonkeeper', 'Berth nine is occupied until further notice. #SealWatch'],
    ['hannah_teaches', 'Twenty-six drawings of the seal. One is a sausage. #SealWatch'],
    ['tessa_reads', 'A mystery that somebody returned with the last page missing. #NowReading'],
    ['bookshop_at_7', 'Whichever one the cat is not lying on. #NowReading'],
  ];
  for (const [author, text] of posts) await say(author, text);
}

async function listsAndTags({ send, say, follow, idOf, newId }: Town): Promise<void> {
  const lists: Record<string, Person[]> = {
    'Something to eat': ['marlow_bakery', 'old_pier_cafe', 'yuki_noodles', 'harbour_market'],
    Neighbours: ['mabel_1948', 'lukas_b', 'dr_amelie', 'theo_space', 'samir_codes', 'noor_writes', 'oskar_paints', 'elsa_swims'],
  };
  for (const [title, members] of Object.entries(lists)) {
    const listId = newId() as ListId;
    await send('june_moves', { type: 'CreateList', listId, title });
    await Promise.all(members.map((member) => follow('june_moves', member)));
    await Promise.all(members.map((member) => send('june_moves', { type: 'AddToList', listId, memberId: idOf(member) })));
  }
  await send('june_moves', { type: 'FollowTag', tag: 'starlings' });
  await say('saltmarsh_birds', 'Tonight’s #starlings begin at ten to six. Look up, and wear a hat.');
}

async function messages({ send, idOf, newId }: Town): Promise<void> {
  const conversations: (readonly [Person, string])[][] = [
    [
      ['june_moves', 'Mabel, did you leave a fork in my letter box?'],
      ['mabel_1948', 'That makes five, dear. One must think of guests.'],
    ],
    [
      ['lukas_b', 'Gran’s birthday is on Sunday. It is a surprise, so not a word in public.'],
      ['june_moves', 'My place! I have chairs now.'],
      ['marlow_bakery', 'She ordered the cake for her surprise last week. Lemon.'],
    ],
  ];
  for (const lines of conversations)
    for (const [by, text] of lines) {
      const to = lines.flatMap(([other]) => (other === by ? [] : idOf(other)));
      await send(by, { type: 'SendMessage', messageId: newId() as MessageId, to, text, standing: 'answered' });
    }
}

async function mutedWord({ send, say }: Town): Promise<void> {
  await send('june_moves', { type: 'MuteWord', word: 'finale' });
  const parent = await say('june_moves', 'I am two episodes behind with “The Lighthouse Murders”, and have muted a word. Do your worst.');
  await say('lukas_b', 'In the finale it turns out to be the pelican.', { parent });
}

async function privateAccount({ send, say, follow }: Town): Promise<void> {
  await send('noor_writes', { type: 'ChangeLock', locked: true });
  await say('noor_writes', 'لكم وحدكم، أول جملة في الرواية: «وصلت العبّارة في موعدها، فعرفنا أن شيئًا قد حدث».', {
    language: 'ar',
    visibility: 'followers',
  });
  for (const requester of ['ferryline', 'petes_chess']) await follow(requester, 'noor_writes');
  await say('marlow_bakery', 'Between us: there is a second tray of cinnamon rolls. Back door, knock twice.', { visibility: 'followers' });
}

async function replyControls({ say }: Town): Promise<void> {
  await say('ferryline', 'The seal has not been promoted to captain. We are taking no questions.', { answers: 'nobody' });
}

async function hiddenReply({ send, say }: Town): Promise<void> {
  const parent = await say('june_moves', 'Where does one get a bookshelf in this town?');
  const { post } = await say('petes_chess', 'You do not need a shelf. You need CHESS. Park, five o’clock.', { parent });
  await send('june_moves', { type: 'HideAnswer', postId: post.postId });
  const offer = await say('mabel_1948', 'I have one in the attic. Lukas would love to carry it.', { parent });
  await say('lukas_b', 'So I read.', { parent: offer });
}

async function editAndQuote({ send, say }: Town): Promise<void> {
  const { post } = await say('old_pier_cafe', 'Soap of the day: leek and potato.');
  await say('june_moves', 'I had it when it was still “soap of the day”. Very clean finish.', { quote: post });
  const edit = { text: 'Soup of the day: leek and potato.', details: { language: 'en' }, formerHandles: [] };
  await send('old_pier_cafe', { type: 'EditPost', postId: post.postId, number: 1, asked: 'soup', changesNothing: false, ...edit });
}

async function poll({ send, say, clock }: Town): Promise<void> {
  const seconds = 7 * 86_400;
  const options = ['Admiral', 'Biscuit', 'Gerald'];
  const { post } = await say('harbour_market', 'The seal needs a name. The town decides.', {
    poll: { options, seconds, endsAt: clock.now() + seconds * 1_000 },
  });
  const vote = (voter: Person, at: number) =>
    send(voter, { type: 'Vote', postId: post.postId, choices: [Math.min(at % 4, 2)], isLate: false });
  await Promise.all(handles.slice(-17).map(vote));
}
