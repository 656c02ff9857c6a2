import type { Texts } from '../text.ts';

export const quotesTexts = {
  'This post quotes none of yours.': {
    de: 'Dieser Beitrag zitiert keinen von deinen.',
    es: 'Esta publicación no cita ninguna tuya.',
    fr: 'Cette publication ne cite aucune des tiennes.',
    ja: 'この投稿はあなたの投稿を引用していません。',
    ar: 'هذا المنشور لا يقتبس أيًا من منشوراتك.',
  },
  '{name} quoted you': {
    de: '{name} hat dich zitiert',
    es: '{name} te ha citado',
    fr: '{name} a cité ta publication',
    ja: '{name}さんがあなたの投稿を引用しました',
    ar: 'اقتباس لمنشورك من {name}',
  },
  Quote: { de: 'Zitieren', es: 'Citar', fr: 'Citer', ja: '引用', ar: 'اقتباس' },
  'Who quoted': { de: 'Wer zitiert hat', es: 'Quién ha citado', fr: 'Qui a cité', ja: '引用した人', ar: 'من اقتبس' },
  'Remove the quote': { de: 'Zitat entfernen', es: 'Quitar la cita', fr: 'Retirer la citation', ja: '引用を外す', ar: 'إزالة الاقتباس' },
  'Take my post out': {
    de: 'Meinen Beitrag herausnehmen',
    es: 'Retirar mi publicación',
    fr: 'Retirer ma publication',
    ja: '自分の投稿の引用を解除',
    ar: 'سحب منشوري',
  },
  'Take your post out of this one? That cannot be undone.': {
    de: 'Deinen Beitrag aus diesem herausnehmen? Das lässt sich nicht rückgängig machen.',
    es: '¿Retirar tu publicación de esta? No se puede deshacer.',
    fr: 'Retirer ta publication de celle-ci ? C’est définitif.',
    ja: 'この投稿からあなたの投稿の引用を解除しますか？元には戻せません。',
    ar: 'هل تريد سحب منشورك من هذا المنشور؟ لا يمكن التراجع عن ذلك.',
  },
  'The quoted post was taken out by its author.': {
    de: 'Die zitierte Person hat ihren Beitrag herausgenommen.',
    es: 'La persona citada retiró su publicación.',
    fr: 'La personne citée a retiré sa publication.',
    ja: '引用元の投稿者が引用を解除しました。',
    ar: 'سحب الكاتب منشوره المقتبس.',
  },
  'The quoted post is not available.': {
    de: 'Der zitierte Beitrag ist nicht verfügbar.',
    es: 'La publicación citada no está disponible.',
    fr: 'La publication citée n’est pas disponible.',
    ja: '引用された投稿は表示できません。',
    ar: 'المنشور المقتبس غير متاح.',
  },
  '{count} quote|{count} quotes': {
    de: { one: '{count} Zitat', other: '{count} Zitate' },
    es: { one: '{count} cita', other: '{count} citas' },
    fr: { one: '{count} citation', other: '{count} citations' },
    ja: '{count}件の引用',
    ar: { one: 'اقتباس واحد', two: 'اقتباسان', few: '{count} اقتباسات', many: '{count} اقتباسًا', other: '{count} اقتباس' },
  },
} satisfies Texts;
