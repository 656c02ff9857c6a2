import { expect, test } from 'vitest';
import { useModeratedSite, type Member } from '../../../support/moderated-site.ts';
import { textsOf } from '../../content/channels/club-site.ts';

const { site, join } = useModeratedSite();

async function find(user: Member, text: string, options = ''): Promise<string[]> {
  await site.system.caughtUp();
  return textsOf(
    (await user.ask(`{ search(text: "${text}", type: POSTS, ${options}) { edges { node { ... on Post { text } } } } }`)).search,
  );
}

test.for([
  ['en', 'fee fees, meeting meetings, party parties, box boxes, run running, vote voted voting, bus buses, menu menus'],
  ['en', 'add adds added adding, bluff bluffing, gas gases, canvas canvases, lens lenses, quiz quizzes, die dies died dying'],
  ['de', 'Freundin Freundinnen, Ergebnis Ergebnisse Ergebnissen, Bus Busse, Kugel Kugeln, Impuls Impulse'],
  ['es', 'luz luces, vez veces, lápiz lápices, día días, mes meses, país países, ley leyes'],
  ['fr', 'jeu jeux, bijou bijoux, travail travaux, rue rues'],
  ['de', 'Haus Häuser Häusern, Sitzung Sitzungen, Beitrag Beiträge, Auto Autos'],
  ['es-MX', 'cuota cuotas, reunión reuniones, socio socias, votación votaciones'],
  ['fr', 'réunion réunions, bateau bateaux, journal journaux, année années, vélo vélos'],
  ['ja', 'اجتماع الاجتماع والاجتماع بالاجتماع للاجتماع الاجتماعات, لجنة اللجنة, معلم المعلمون معلمين, التزام الالتزام'],
] as const)('each form of a word finds the others for a viewer with the language %s', async ([language, groups]) => {
  for (const forms of groups.split(', ').map((group) => group.split(' '))) {
    for (const form of forms) await site.root.post(form);
    for (const form of forms)
      expect.soft(await find(site.root, form, `language: "${language}"`), form).toEqual(expect.arrayContaining(forms));
  }
});

test('a word does not find others that only look like its forms', async () => {
  const ann = await join();
  await ann.post('news feed care thing added بحر');
  for (const text of ['new', 'fee', 'car', 'the', 'ads', 'حر']) expect(await find(ann, `${text} from:me`), text).toEqual([]);
});

test('forms combine with other words, prefixes and operators, also in Mastodon apps', async () => {
  const ann = await join();
  for (const text of ['Membership oars are due in 2027', 'One oar', 'Membrane oars']) await ann.post(text);
  for (const text of ['oar membersh', 'oar 2027', 'are oar after:2020-01-01 in:library', 'memberships oar dues'])
    expect(await find(ann, text, 'broad: true'), text).toEqual(['Membership oars are due in 2027']);
  expect([await find(ann, 'oar membersh'), await find(ann, 'oar', 'broad: true wordForms: false')]).toEqual([[], ['One oar']]);
  expect((await ann.app.get('/api/v2/search?q=membranes')).statuses).toHaveLength(1);
});
