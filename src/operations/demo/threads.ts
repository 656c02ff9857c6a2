import type { Person } from './people.ts';

// Written by a language model.

/** Each line is a reply to the previous one. */
export interface Thread {
  readonly language: string;
  readonly lines: readonly (readonly [by: Person, text: string])[];
}

/** Posted when the demo is seeded. */
export const seedThreads: readonly Thread[] = [
  {
    language: 'de',
    lines: [
      ['oskar_paints', 'Hat jemand meine Staffelei gesehen? Sie stand bei Ebbe noch da.'],
      ['elsa_swims', 'Sie kam mir eben an der zweiten Boje entgegen.'],
      ['wim_brews', 'Dein erstes echtes Aquarell, Oskar.'],
    ],
  },
  {
    language: 'ar',
    lines: [
      ['samir_codes', 'سألتني أمي ماذا أعمل. قلت: أصلح الأخطاء. قالت: ومن يرتكبها؟'],
      ['noor_writes', 'وماذا أجبتها؟'],
      ['samir_codes', 'أثنيت على الشاي.'],
    ],
  },
  {
    language: 'fr',
    lines: [
      ['dr_amelie', 'Visite annuelle du phoque : 112 kilos. Qui lui donne des brioches ?'],
      ['theo_space', 'Personne. Je les pose, c’est tout.'],
      ['felix_films', 'J’ai tout filmé, Théo. Tu lui mets une serviette.'],
    ],
  },
  {
    language: 'es',
    lines: [
      ['lena_and_luna', 'Luna lleva diez minutos ladrando a diez mil estorninos. Cree que va ganando. #starlings'],
      ['raul_fixes', 'Se han ido, ¿no? Pues ha ganado.'],
    ],
  },
  {
    language: 'ja',
    lines: [
      ['yuki_noodles', '今日は霧が濃いので、湯気を目印に来てください。'],
      ['mira_maps', '湯気をたどったら、フェリーに乗っていました。'],
    ],
  },
];

/** Posted while the demo is running. */
export const liveThreads: readonly Thread[] = [
  {
    language: 'en',
    lines: [
      ['ferryline', 'Found on the upper deck: a tuba. We have questions, but mostly we would like the seat back.'],
      ['amara_sings', 'Ours! Was there a small man behind it?'],
      ['ferryline', 'There was. He is having tea.'],
    ],
  },
  {
    language: 'es',
    lines: [
      ['raul_fixes', 'Me ha sobrado un tornillo. Si hoy has recogido una bici verde, ve despacio.'],
      ['nina_runs', 'Acaba de adelantarme Kofi en una bici verde.'],
      ['dario_dj', 'Y detrás iba el timbre, por su cuenta.'],
    ],
  },
  {
    language: 'ja',
    lines: [
      ['mira_maps', '百年前の地図では、ゆきさんのお店は海の中です。'],
      ['yuki_noodles', 'どうりで、いい出汁が出るわけだ。'],
    ],
  },
  {
    language: 'de',
    lines: [
      ['greta_knits', 'Der Pullover ist fertig. Gesucht: jemand mit einem sehr langen linken Arm.'],
      ['lukas_b', 'Ich trage seit Jahren Omas Einkäufe. Ich komme zur Anprobe.'],
    ],
  },
  {
    language: 'en',
    lines: [
      ['saltmarsh_birds', 'One of the #starlings has learned the ferry’s whistle. Eleven people ran.'],
      ['june_moves', 'Twelve. I was not even going anywhere.'],
    ],
  },
  {
    language: 'fr',
    lines: [
      ['felix_films', 'Il me faut trente secondes de silence sur le port. Les mouettes refusent de signer.'],
      ['amara_sings', 'Propose-leur de la soupe. Avec moi, ça a marché.'],
    ],
  },
  {
    language: 'ar',
    lines: [
      ['noor_writes', 'بطل روايتي يرفض مغادرة المقهى منذ ثلاثة فصول.'],
      ['samir_codes', 'هل جربتِ إطفاءه وتشغيله من جديد؟'],
      ['noor_writes', 'أرسلت إليه الفاتورة، فخرج فورًا.'],
    ],
  },
  {
    language: 'en',
    lines: [
      ['mabel_1948', 'Dear everybody, I have too many plums. Yours sincerely, Mabel'],
      ['marlow_bakery', 'How many is too many?'],
      ['lukas_b', 'Bring the van.'],
    ],
  },
  {
    language: 'de',
    lines: [
      ['wim_brews', 'Der Knall eben war kein Gewitter. Das Pflaumenbier braucht noch eine Woche.'],
      ['oskar_paints', 'Deine Kellerdecke hat jetzt genau das Violett, das ich seit Jahren suche.'],
    ],
  },
  {
    language: 'es',
    lines: [
      ['dario_dj', 'He grabado una hora de olas para dormir. En el minuto cuarenta estornudo. Avisados estáis.'],
      ['lena_and_luna', 'El aviso llega tarde. Luna sigue debajo de la cama.'],
    ],
  },
  {
    language: 'en',
    lines: [
      ['old_pier_cafe', 'The wobbly table has been repaired. Three regulars have complained.'],
      ['petes_chess', 'It was part of my defence.'],
    ],
  },
  {
    language: 'ja',
    lines: [
      ['yuki_noodles', 'ムクドリの群れに見とれて、麺をゆですぎました。本日のまかないです。 #starlings'],
      ['mira_maps', 'あの形、地図にしようとして三秒であきらめました。'],
    ],
  },
  {
    language: 'fr',
    lines: [
      ['theo_space', 'Nouvelle étoile très brillante à l’ouest ! Elle clignote toutes les dix secondes.'],
      ['dr_amelie', 'C’est le phare, Théo. Va dormir.'],
    ],
  },
  {
    language: 'en',
    lines: [
      ['pier_weather', 'Rain from three until ten past three. Plan your day accordingly.'],
      ['priya_grows', 'Could you make it a quarter past? The beans are asking.'],
    ],
  },
  {
    language: 'ar',
    lines: [
      ['samir_codes', 'آلاف الزرازير بلا قائد ولا اصطدام. وعندي خادمان لا يتفقان على الساعة. #starlings'],
      ['noor_writes', 'الزرازير لا تعقد اجتماعات.'],
    ],
  },
  {
    language: 'de',
    lines: [
      ['elsa_swims', 'Heute mit der Robbe um die Wette geschwommen. Zweiter Platz!'],
      ['greta_knits', 'Und die Robbe wurde nur Vorletzte.'],
    ],
  },
  {
    language: 'en',
    lines: [
      ['june_moves', 'A tourist asked me the way, and I knew it. I had to sit down.'],
      ['tom_tides', 'Was that the one who came to my boat asking for the museum?'],
      ['jonkeeper', 'To be fair, Tom.'],
    ],
  },
  {
    language: 'es',
    lines: [
      ['nina_runs', 'Viento en contra a la ida y a la vuelta. Quiero hablar con el responsable.'],
      ['raul_fixes', 'Eso no lo arreglo ni con aceite.'],
    ],
  },
  {
    language: 'en',
    lines: [
      ['hannah_teaches', 'Class trip to the lighthouse: 26 children up, 27 down.'],
      ['coach_ben', 'Is the spare one any good in goal?'],
    ],
  },
  {
    language: 'fr',
    lines: [
      ['amara_sings', 'Le toit est réparé. Plus personne ne trouve le si bémol.'],
      ['felix_films', 'Je peux monter avec un arrosoir.'],
    ],
  },
];
