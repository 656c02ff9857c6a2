import type { Texts } from '../text.ts';

export const channelActivityTexts = {
  'channels.markAllRead': {
    en: 'Mark all as read',
    de: 'Alle als gelesen markieren',
    es: 'Marcar todo como leído',
    fr: 'Tout marquer comme lu',
    ja: 'すべて既読にする',
    ar: 'تحديد الكل كمقروء',
  },
  'channels.unreadThreads': {
    en: 'Unread threads',
    de: 'Ungelesene Threads',
    es: 'Hilos sin leer',
    fr: 'Fils non lus',
    ja: '未読のスレッド',
    ar: 'السلاسل غير المقروءة',
  },
  'channels.moreUnreadThreads': {
    en: { one: 'Show {count} more unread thread', other: 'Show {count} more unread threads' },
    de: { one: '{count} weiteren ungelesenen Thread anzeigen', other: '{count} weitere ungelesene Threads anzeigen' },
    es: { one: 'Ver {count} hilo más sin leer', other: 'Ver {count} hilos más sin leer' },
    fr: { one: 'Voir {count} autre fil non lu', other: 'Voir {count} autres fils non lus' },
    ja: '未読のスレッドをあと{count}件表示',
    ar: 'عرض بقية السلاسل غير المقروءة ({count})',
  },
  'channels.unreadPost': {
    en: 'New post',
    de: 'Neuer Beitrag',
    es: 'Publicación nueva',
    fr: 'Nouvelle publication',
    ja: '新しい投稿',
    ar: 'منشور جديد',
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
    de: { one: '{count} angeheftet', other: '{count} angeheftet' },
    es: { one: '{count} fijada', other: '{count} fijadas' },
    fr: { one: '{count} épinglée', other: '{count} épinglées' },
    ja: '固定{count}件',
    ar: 'المثبّتة: {count}',
  },
} as const satisfies Texts;
