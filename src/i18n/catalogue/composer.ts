import type { Texts } from '../text.ts';

export const composerTexts = {
  Suggestions: { de: 'Vorschläge', es: 'Sugerencias', fr: 'Suggestions', ja: '候補', ar: 'اقتراحات' },
  'Suggestions: {count}. Choose with the arrow keys.': {
    de: 'Vorschläge: {count}. Wähle mit den Pfeiltasten.',
    es: 'Sugerencias: {count}. Elige con las flechas.',
    fr: 'Suggestions : {count}. Choisis avec les flèches.',
    ja: '候補は{count}件です。矢印キーで選べます。',
    ar: 'الاقتراحات: {count}. اختر بمفاتيح الأسهم.',
  },
  'Post {number} of {all}': {
    de: 'Beitrag {number} von {all}',
    es: 'Publicación {number} de {all}',
    fr: 'Publication {number} sur {all}',
    ja: '投稿 {number}/{all}',
    ar: 'المنشور {number} من {all}',
  },
  'Join with the one above': {
    de: 'Oben anfügen',
    es: 'Unir a la anterior',
    fr: 'Joindre à la précédente',
    ja: '上の投稿とつなげる',
    ar: 'دمج مع السابق',
  },
  'A link is longer than a post. Take a shorter one.': {
    de: 'Ein Link ist länger als ein Beitrag. Nimm einen kürzeren.',
    es: 'Un enlace es más largo que una publicación. Usa uno más corto.',
    fr: 'Un lien est plus long qu’une publication. Prends-en un plus court.',
    ja: 'リンクが投稿の上限より長くなっています。短いリンクを使ってください。',
    ar: 'أحد الروابط أطول من المنشور. استخدم رابطًا أقصر.',
  },
  'The marked part is too long.': {
    de: 'Der markierte Teil ist zu viel.',
    es: 'La parte marcada no cabe.',
    fr: 'La partie surlignée est en trop.',
    ja: '色の付いた部分が文字数を超えています。',
    ar: 'الجزء المظلل يتجاوز الحد.',
  },
  'Split into a thread': {
    de: 'In einen Thread aufteilen',
    es: 'Dividir en un hilo',
    fr: 'Découper en fil',
    ja: 'スレッドに分割',
    ar: 'تقسيم إلى سلسلة',
  },
  'Continue as a thread from here': {
    de: 'Ab hier als Thread fortsetzen',
    es: 'Seguir en un hilo desde aquí',
    fr: 'Continuer en fil à partir d’ici',
    ja: 'ここからスレッドで続ける',
    ar: 'المتابعة في سلسلة من هنا',
  },
  'Post all': { de: 'Alle posten', es: 'Publicar todo', fr: 'Tout publier', ja: 'すべて投稿', ar: 'نشر الكل' },
  'Who reposted': { de: 'Wer es geteilt hat', es: 'Quién lo compartió', fr: 'Qui a repartagé', ja: 'リポストした人', ar: 'من أعاد النشر' },
  'Who liked': { de: 'Wem es gefällt', es: 'A quién le gusta', fr: 'Qui a aimé', ja: 'いいねした人', ar: 'من أعجبه' },
} satisfies Texts;
