import type { Texts } from '../text.ts';

export const editsTexts = {
  'A post can be edited {max} times. Write a new one.': {
    de: 'Ein Beitrag lässt sich {max}-mal bearbeiten. Schreib einen neuen.',
    es: 'Una publicación se puede editar {max} veces. Escribe una nueva.',
    fr: 'Une publication peut être modifiée {max} fois. Écris-en une nouvelle.',
    ja: '投稿を編集できるのは{max}回までです。新しく投稿してください。',
    ar: 'يمكن تعديل المنشور {max} مرة. اكتب منشورًا جديدًا.',
  },
  'This post is being edited elsewhere. Try again.': {
    de: 'Dieser Beitrag wird gerade woanders bearbeitet. Versuch es noch einmal.',
    es: 'Esta publicación se está editando en otro lugar. Inténtalo de nuevo.',
    fr: 'Cette publication est en cours de modification ailleurs. Réessaie.',
    ja: 'この投稿は別の場所で編集中です。もう一度お試しください。',
    ar: 'يجري تعديل هذا المنشور في مكان آخر. حاول مجددًا.',
  },
  'Only its author can edit a post.': {
    de: 'Nur wer einen Beitrag geschrieben hat, kann ihn bearbeiten.',
    es: 'Solo quien escribió una publicación puede editarla.',
    fr: 'Seule la personne qui a écrit une publication peut la modifier.',
    ja: '投稿を編集できるのは投稿者だけです。',
    ar: 'لا يعدّل المنشور إلا كاتبه.',
  },
  '{names} edited a post that you shared': {
    de: '{names} hat einen Beitrag bearbeitet, den du geteilt hast',
    es: '{names} ha editado una publicación que compartiste',
    fr: '{names} a modifié une publication que tu as partagée',
    ja: 'あなたが共有した投稿を{names}さんが編集しました',
    ar: 'تعديل من {names} على منشور شاركته',
  },
  'Edit post': { de: 'Beitrag bearbeiten', es: 'Editar publicación', fr: 'Modifier la publication', ja: '投稿を編集', ar: 'تعديل المنشور' },
  Edited: { de: 'Bearbeitet', es: 'Editada', fr: 'Modifiée', ja: '編集済み', ar: 'معدَّل' },
  'Saved.': { de: 'Gespeichert.', es: 'Guardado.', fr: 'Enregistré.', ja: '保存しました。', ar: 'تم الحفظ.' },
  Text: { de: 'Text', es: 'Texto', fr: 'Texte', ja: '本文', ar: 'النص' },
  'Not stated': { de: 'Keine Angabe', es: 'Sin indicar', fr: 'Non précisée', ja: '指定なし', ar: 'غير محددة' },
  Versions: { de: 'Fassungen', es: 'Versiones', fr: 'Versions', ja: '編集履歴', ar: 'النسخ' },
  'Earlier versions stay readable. To take something back, delete the post.': {
    de: 'Frühere Fassungen bleiben lesbar. Um etwas zurückzunehmen, lösch den Beitrag.',
    es: 'Las versiones anteriores se pueden seguir leyendo. Para retirar algo, elimina la publicación.',
    fr: 'Les versions précédentes restent lisibles. Pour retirer quelque chose, supprime la publication.',
    ja: '編集前の内容も引き続き読めます。取り消すには投稿を削除してください。',
    ar: 'تبقى النسخ السابقة متاحة للقراءة. للتراجع عن شيء، احذف المنشور.',
  },
  'Pictures that are not shown: {number}': {
    de: 'Nicht gezeigte Bilder: {number}',
    es: 'Imágenes que no se muestran: {number}',
    fr: 'Images non affichées : {number}',
    ja: '表示されない画像：{number}枚',
    ar: 'صور غير معروضة: {number}',
  },
  'This post was edited elsewhere in the meantime. Save again to overwrite those changes.': {
    de: 'Dieser Beitrag wurde inzwischen anderswo bearbeitet. Speichere noch einmal, um diese Änderungen zu überschreiben.',
    es: 'Esta publicación se editó mientras tanto en otro lugar. Guarda de nuevo para sobrescribir esos cambios.',
    fr: 'Cette publication a été modifiée ailleurs entre-temps. Enregistrez à nouveau pour écraser ces modifications.',
    ja: 'この投稿は別の場所で編集されました。その変更を上書きするには、もう一度保存してください。',
    ar: 'عُدّل هذا المنشور من مكان آخر في هذه الأثناء. احفظ مرة أخرى لاستبدال تلك التغييرات.',
  },
} satisfies Texts;
