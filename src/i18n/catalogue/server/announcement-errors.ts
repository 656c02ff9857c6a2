import type { Texts } from '../../text.ts';

export const announcementErrorTexts = {
  'error.announcementNotFound': {
    en: 'This announcement does not exist. It may have been removed.',
    de: 'Diese Ankündigung gibt es nicht. Vielleicht wurde sie entfernt.',
    es: 'Este anuncio no existe. Puede que se haya eliminado.',
    fr: 'Cette annonce n’existe pas. Elle a peut-être été supprimée.',
    ja: 'このお知らせは存在しません。削除された可能性があります。',
    ar: 'هذا الإعلان غير موجود. ربما أُزيل.',
  },
  'error.announcementEmpty': {
    en: 'Enter the text of the announcement.',
    de: 'Gib den Text der Ankündigung ein.',
    es: 'Escribe el texto del anuncio.',
    fr: 'Saisis le texte de l’annonce.',
    ja: 'お知らせの本文を入力してください。',
    ar: 'أدخل نص الإعلان.',
  },
  'error.announcementChanged': {
    en: 'Someone else has edited this announcement. Review their version, then save again.',
    de: 'Jemand hat diese Ankündigung inzwischen bearbeitet. Prüfe die neue Fassung und speichere erneut.',
    es: 'Otra persona ha editado este anuncio. Revisa su versión y vuelve a guardar.',
    fr: 'Quelqu’un d’autre a modifié cette annonce. Vérifie sa version, puis enregistre à nouveau.',
    ja: '他の人がこのお知らせを編集しました。内容を確認してから、もう一度保存してください。',
    ar: 'عدّل شخص آخر هذا الإعلان. راجع نسخته ثم احفظ مجددًا.',
  },
  'error.announcementEndPassed': {
    en: 'The end is in the past. Choose a later time, or leave it empty.',
    de: 'Das Ende liegt in der Vergangenheit. Wähle eine spätere Zeit oder lass das Feld leer.',
    es: 'La fecha de fin ya ha pasado. Elige una posterior o déjala vacía.',
    fr: 'La date de fin est passée. Choisis une date ultérieure ou laisse le champ vide.',
    ja: '終了日時が過去になっています。後の日時を選ぶか、空欄にしてください。',
    ar: 'وقت الانتهاء في الماضي. اختر وقتًا لاحقًا أو اتركه فارغًا.',
  },
  'error.tooManyAnnouncements': {
    en: 'At most {max} announcements can be shown at a time. Remove one first.',
    de: 'Es können höchstens {max} Ankündigungen zugleich angezeigt werden. Entferne zuerst eine.',
    es: 'Solo se pueden mostrar {max} anuncios a la vez. Elimina uno primero.',
    fr: 'Au plus {max} annonces peuvent être affichées à la fois. Supprimes-en une d’abord.',
    ja: '同時に表示できるお知らせは{max}件までです。先に1件削除してください。',
    ar: 'الحد الأقصى للإعلانات المعروضة معًا هو {max}. أزل أحدها أولًا.',
  },
} as const satisfies Texts;
