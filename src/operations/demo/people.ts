// The harbor town in `examples/` is fictional. A language model wrote its names and all its texts.

/** Names and bios, by handle. `ada` is left free for the first steps in the README. */
export const people = {
  june_moves: ['June Okafor', 'New here. Four forks and a view of the harbour.'],
  amara_sings: ['Amara Diallo', 'Je dirige la chorale. Le toit nous accompagne.'],
  bookshop_at_7: ['The Bookshop at No. 7', 'Books, a ladder and a cat who is not for sale.'],
  cass_climbs: ['Cass Murphy', 'Mostly falling, with style.'],
  coach_ben: ['Ben Mwangi', 'Under-12s, over forty.'],
  dario_dj: ['Darío Vidal', 'Pongo discos y grabo goteras.'],
  dr_amelie: ['Amélie Dubois', 'Vétérinaire. Non, il ne peut pas manger ça.'],
  elsa_swims: ['Elsa Holm', 'Jeden Morgen im Wasser. Ja, auch heute.'],
  felix_films: ['Félix Martin', 'Des films courts, des tournages longs.'],
  ferryline: ['Gull Island Ferry', 'There and, weather permitting, back.'],
  greta_knits: ['Greta Lindner', 'Zwei rechts, zwei links, alles wieder auf.'],
  hannah_teaches: ['Hannah Klein', 'Twenty-six children, one of me.'],
  harbour_market: ['Harbour Market', 'Saturdays from eight, until the cheese is gone.'],
  jonkeeper: ['Jon Hale', 'Harbour master. Up anyway.'],
  kofi_rides: ['Kofi Mensah', 'Cycling from cake to cake.'],
  lena_and_luna: ['Lena y Luna', 'Luna es la perra. Yo llevo las bolsas.'],
  lukas_b: ['Lukas Berg', 'Enkel und technischer Kundendienst.'],
  mabel_1948: ['Mabel Berg', 'is this where I write about myself'],
  marlow_bakery: ['Marlow Bakery', 'Awake since four.'],
  mira_maps: ['森 みら', '古い地図を集めて、新しい地図を描いています。'],
  nina_runs: ['Nina Reyes', 'Corro por el malecón antes de que despiertes.'],
  noor_writes: ['نور حداد', 'أكتب رواية، وأحذف معظمها.'],
  old_pier_cafe: ['Old Pier Café', 'Coffee, olives, lost and found.'],
  oskar_paints: ['Oskar Brandt', 'Male den Hafen, bis er stillhält.'],
  petes_chess: ['Pete Nowak', 'In the park at five. Your move.'],
  pier_weather: ['Pier Weather', 'We look out of the window for you.'],
  priya_grows: ['Priya Nair', 'Feeding the slugs since 2019.'],
  raul_fixes: ['Raúl Costa', 'Si chirría, tráela.'],
  saltmarsh_birds: ['Saltmarsh Birds', 'The wind brings them, we only count.'],
  samir_codes: ['سمير كريمي', 'مبرمج، وأول الواقفين أمام المخبز.'],
  tessa_reads: ['Tessa Quinn', 'Librarian. Not as quiet as you think.'],
  theo_space: ['Théo Laurent', 'Un télescope, un parking, tout l’univers.'],
  tom_tides: ['Tom Alves', 'Fisherman, on good days.'],
  wim_brews: ['Wim Jansen', 'Braue, was im Garten übrig bleibt.'],
  yuki_noodles: ['ゆき', '港のラーメン屋。一日三十杯。'],
} as const;

export type Person = keyof typeof people;

export const handles = Object.keys(people) as Person[];

/** The demo users of earlier versions. Their data directories still count as demos, and the town is added to them. */
export const formerHandles = [
  ...'ama bruno chiara dmitri elif farid grace hiro ines jonas kavya leo mei nils olga'.split(' '),
  ...'pedro quinn rosa sven tala uma viktor wren xavi yara zoe amir bea cleo dan'.split(' '),
];
