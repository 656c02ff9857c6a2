import type { Texts } from '../text.ts';

export const channelActivityTexts = {
  'channels.newPostsEnd': {
    en: 'New posts end here',
    de: 'Hier enden die neuen Beiträge',
    es: 'Aquí terminan las publicaciones nuevas',
    fr: 'Fin des nouvelles publications',
    ja: '新しい投稿はここまでです',
    ar: 'هنا تنتهي المنشورات الجديدة',
  },
} as const satisfies Texts;
