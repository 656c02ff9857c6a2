import type { drawings } from './drawings.ts';
import type { Person } from './people.ts';
import type { Studio } from './studio.ts';
import type { Town } from './town.ts';

// Posts with pictures, a video and a link card, all by users whom `june_moves` follows. The texts were written by a language model.

export type MediaScene = (town: Town, studio: Studio) => Promise<void>;

const inChoir = withPictures(
  'tom_tides',
  'Our only audience on Thursday. He left during the second verse. #Rehearsal',
  { seal: 'A gray seal beside the boat shed' },
  'choir',
);
const inNotices = withPictures(
  'jonkeeper',
  'Berths four to six are free for visiting boats this weekend.',
  { harbour: 'Sailing boats in the harbour' },
  'notices',
);

export const mediaScenes: readonly MediaScene[] = [
  inChoir,
  withPictures('marlow_bakery', 'Eight left. Seven, once I have checked the quality. #MarketDay', {
    rolls: 'Eight cinnamon rolls on a dark baking tray',
  }),
  linkCard,
  inNotices,
  video,
  withPictures('ferryline', 'Seen from the deck today: the harbour, and our least punctual passenger. #SealWatch', {
    harbour: 'Three sailing boats in front of a row of colorful houses',
    seal: 'A gray seal looks out of the water',
  }),
  withPictures('saltmarsh_birds', 'About forty thousand #starlings over the old pier. We counted twice.', {
    murmuration: 'A ribbon of starlings in the evening sky above a pier',
  }),
];

/** A channel gets no other new posts, so a repetition there would follow its original directly. */
export const repeatedMediaScenes = mediaScenes.filter((scene) => scene !== inChoir && scene !== inNotices);

export const mediaAuthors: readonly Person[] = ['marlow_bakery', 'jonkeeper', 'felix_films', 'ferryline', 'saltmarsh_birds'];

function withPictures(
  author: Person,
  text: string,
  descriptions: { readonly [Name in keyof typeof drawings]?: string },
  openChannel?: string,
): MediaScene {
  return async ({ say, idOf, channelIdOf }, studio) => {
    const pictures = Object.entries(descriptions) as [keyof typeof drawings, string][];
    const media = await Promise.all(pictures.map(([name, description]) => studio.picture(idOf(author), name, description)));
    await say(author, text, { media, ...(openChannel && { channel: { id: channelIdOf(openChannel), open: true } }) });
  };
}

/** The page does not exist, so the card is attached without a request. */
async function linkCard({ say, send, idOf }: Town, studio: Studio): Promise<void> {
  const url = 'https://gazette.example/lighthouse';
  const image = await studio.picture(idOf('jonkeeper'), 'lighthouse', 'A red and white lighthouse at night');
  const { post } = await say('jonkeeper', `They spelled my name right this time. ${url}`);
  const description = 'After 140 years and one new bulb, the harbour master opens all 112 steps to visitors.';
  const preview = { url, title: 'The lighthouse opens its door on Sunday', description, siteName: 'Harbour Gazette', image };
  await send('jonkeeper', { type: 'AttachLinkPreview', postId: post.postId, version: 0, followersOnly: false, preview });
}

async function video({ say, idOf }: Town, studio: Studio): Promise<void> {
  const clip = await studio.video(idOf('felix_films'), 'A flock of starlings turns in the evening sky');
  if (clip) await say('felix_films', 'Trois heures de tournage, quatre secondes de film. #starlings', { language: 'fr', media: [clip] });
}
