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
  'channels.about': {
    en: 'About this channel',
    de: 'Über diesen Kanal',
    es: 'Acerca de este canal',
    fr: 'À propos de ce canal',
    ja: 'このチャンネルについて',
    ar: 'عن هذه القناة',
  },
  'channels.pinnedCount': {
    en: { other: '{count} pinned' },
    de: { other: '{count} angeheftet' },
    es: { one: '{count} fijada', other: '{count} fijadas' },
    fr: { one: '{count} épinglée', other: '{count} épinglées' },
    ja: '固定{count}件',
    ar: 'المثبّتة: {count}',
  },
} as const satisfies Texts;
