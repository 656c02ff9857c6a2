import type { Texts } from '../text.ts';

export const privateNotesTexts = {
  'privateNotes.title': {
    en: 'Private note',
    de: 'Private Notiz',
    es: 'Nota privada',
    fr: 'Note privée',
    ja: '非公開メモ',
    ar: 'ملاحظة خاصة',
  },
  'privateNotes.add': {
    en: 'Add private note',
    de: 'Private Notiz hinzufügen',
    es: 'Añadir nota privada',
    fr: 'Ajouter une note privée',
    ja: '非公開メモを追加',
    ar: 'إضافة ملاحظة خاصة',
  },
  'privateNotes.edit': {
    en: 'Edit private note',
    de: 'Private Notiz bearbeiten',
    es: 'Editar nota privada',
    fr: 'Modifier la note privée',
    ja: '非公開メモを編集',
    ar: 'تعديل الملاحظة الخاصة',
  },
  'privateNotes.hint': {
    en: 'This note is shown only to you. Leave it empty to delete it.',
    de: 'Diese Notiz wird nur dir angezeigt. Lass sie leer, um sie zu löschen.',
    es: 'Esta nota solo se te muestra a ti. Déjala vacía para eliminarla.',
    fr: 'Cette note ne s’affiche que pour toi. Laisse-la vide pour la supprimer.',
    ja: 'このメモはあなたにだけ表示されます。空にすると削除されます。',
    ar: 'تظهر هذه الملاحظة لك فقط. اتركها فارغة لحذفها.',
  },
} as const satisfies Texts;
