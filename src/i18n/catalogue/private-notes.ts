import type { Texts } from '../text.ts';

export const privateNotesTexts = {
  'Private note': { de: 'Private Notiz', es: 'Nota privada', fr: 'Note privée', ja: '非公開メモ', ar: 'ملاحظة خاصة' },
  'Add private note': {
    de: 'Private Notiz hinzufügen',
    es: 'Añadir nota privada',
    fr: 'Ajouter une note privée',
    ja: '非公開メモを追加',
    ar: 'إضافة ملاحظة خاصة',
  },
  'Edit private note': {
    de: 'Private Notiz bearbeiten',
    es: 'Editar nota privada',
    fr: 'Modifier la note privée',
    ja: '非公開メモを編集',
    ar: 'تعديل الملاحظة الخاصة',
  },
  'This note is shown only to you. Leave it empty to delete it.': {
    de: 'Diese Notiz wird nur dir angezeigt. Lass sie leer, um sie zu löschen.',
    es: 'Esta nota solo se te muestra a ti. Déjala vacía para eliminarla.',
    fr: 'Cette note ne s’affiche que pour vous. Laissez-la vide pour la supprimer.',
    ja: 'このメモはあなたにだけ表示されます。空にすると削除されます。',
    ar: 'تظهر هذه الملاحظة لك فقط. اتركها فارغة لحذفها.',
  },
  'You cannot add a private note about yourself.': {
    de: 'Du kannst keine private Notiz über dich selbst hinzufügen.',
    es: 'No puedes añadir una nota privada sobre ti.',
    fr: 'Vous ne pouvez pas ajouter de note privée sur vous-même.',
    ja: '自分についての非公開メモは追加できません。',
    ar: 'لا يمكنك إضافة ملاحظة خاصة عن نفسك.',
  },
  'A private note can have at most {max} characters.': {
    de: 'Eine private Notiz darf höchstens {max} Zeichen haben.',
    es: 'Una nota privada puede tener como máximo {max} caracteres.',
    fr: 'Une note privée peut contenir au plus {max} caractères.',
    ja: '非公開メモは{max}文字までです。',
    ar: 'الحد الأقصى لعدد أحرف الملاحظة الخاصة هو {max}.',
  },
  'You can have at most {max} private notes. Delete one first.': {
    de: 'Du kannst höchstens {max} private Notizen haben. Lösche zuerst eine.',
    es: 'Puedes tener como máximo {max} notas privadas. Elimina una primero.',
    fr: 'Vous pouvez avoir au plus {max} notes privées. Supprimez-en une d’abord.',
    ja: '非公開メモは{max}件までです。先に1件削除してください。',
    ar: 'الحد الأقصى لعدد الملاحظات الخاصة هو {max}. احذف واحدة أولًا.',
  },
} satisfies Texts;
