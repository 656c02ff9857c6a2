import type { Texts } from '../text.ts';

export const notifyDefaultsTexts = {
  'channels.notifyDefault': {
    en: 'Notify members about new posts',
    de: 'Mitglieder über neue Beiträge benachrichtigen',
    es: 'Notificar a los miembros las publicaciones nuevas',
    fr: 'Notifier les membres des nouvelles publications',
    ja: '新しい投稿をメンバーに通知',
    ar: 'إشعار الأعضاء بالمنشورات الجديدة',
  },
  'channels.notifyDefaultOn': {
    en: 'On by default',
    de: 'Standardmäßig an',
    es: 'Activado por defecto',
    fr: 'Activé par défaut',
    ja: 'デフォルトでオン',
    ar: 'مفعّل افتراضيًا',
  },
  'channels.notifyDefaultNew': {
    en: 'On for new members only',
    de: 'Nur für neue Mitglieder an',
    es: 'Activado solo para miembros nuevos',
    fr: 'Activé pour les nouveaux membres seulement',
    ja: '新しいメンバーのみオン',
    ar: 'مفعّل للأعضاء الجدد فقط',
  },
  'channels.notifyDefaultOff': {
    en: 'Off by default',
    de: 'Standardmäßig aus',
    es: 'Desactivado por defecto',
    fr: 'Désactivé par défaut',
    ja: 'デフォルトでオフ',
    ar: 'متوقف افتراضيًا',
  },
  'channels.notifyDefaultHint': {
    en: 'A change also applies to current members, except those who have made their own choice.',
    de: 'Eine Änderung gilt auch für bisherige Mitglieder, außer für die, die selbst gewählt haben.',
    es: 'Un cambio se aplica también a los miembros actuales, salvo a quienes ya hayan elegido.',
    fr: 'Un changement s’applique aussi aux membres actuels, sauf à ceux qui ont fait leur propre choix.',
    ja: '変更は現在のメンバーにも適用されます。自分で設定したメンバーには適用されません。',
    ar: 'يسري التغيير على الأعضاء الحاليين أيضًا، إلا من اختار بنفسه.',
  },
} as const satisfies Texts;
