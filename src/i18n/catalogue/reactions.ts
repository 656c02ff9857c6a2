import type { Texts } from '../text.ts';

export const reactionsTexts = {
  'reactions.react': { en: 'React', de: 'Reagieren', es: 'Reaccionar', fr: 'Réagir', ja: 'リアクション', ar: 'تفاعل' },
  'reactions.title': { en: 'Reactions', de: 'Reaktionen', es: 'Reacciones', fr: 'Réactions', ja: 'リアクション', ar: 'التفاعلات' },
  'reactions.all': { en: 'All', de: 'Alle', es: 'Todas', fr: 'Toutes', ja: 'すべて', ar: 'الكل' },
  'reactions.settingHint': {
    en: 'The emoji that members can react with. ❤️ is always offered. Every reaction counts as a like, so avoid negative ones.',
    de: 'Die Emojis, mit denen Mitglieder reagieren können. ❤️ wird immer angeboten. Jede Reaktion zählt als „Gefällt mir“, vermeide also negative.',
    es: 'Los emojis con los que pueden reaccionar los miembros. ❤️ siempre está disponible. Cada reacción cuenta como un me gusta, así que evita las negativas.',
    fr: 'Les émojis avec lesquels les membres peuvent réagir. ❤️ est toujours proposé. Chaque réaction compte comme un j’aime, alors évite celles qui sont négatives.',
    ja: 'メンバーがリアクションに使える絵文字です。❤️は常に使えます。リアクションはすべていいねとして数えられるため、否定的な絵文字は避けてください。',
    ar: 'الرموز التعبيرية التي يمكن للأعضاء التفاعل بها. الرمز ❤️ متاح دائمًا. يُحتسب كل تفاعل إعجابًا، لذا تجنّب الرموز السلبية.',
  },
} as const satisfies Texts;
