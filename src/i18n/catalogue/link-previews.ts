import type { Texts } from '../text.ts';

export const linkPreviewsTexts = {
  'linkPreviews.title': {
    en: 'Link preview',
    de: 'Linkvorschau',
    es: 'Vista previa del enlace',
    fr: 'Aperçu du lien',
    ja: 'リンクのプレビュー',
    ar: 'معاينة الرابط',
  },
  'linkPreviews.enable': {
    en: 'Show link previews',
    de: 'Linkvorschauen anzeigen',
    es: 'Mostrar vistas previas de enlaces',
    fr: 'Afficher les aperçus des liens',
    ja: 'リンクのプレビューを表示',
    ar: 'عرض معاينات الروابط',
  },
  'linkPreviews.enableHint': {
    en: 'This server fetches the title and image of pages that new posts link to. Those websites see the server’s IP address. Links in direct messages are never fetched.',
    de: 'Dieser Server lädt Titel und Bild der Seiten, auf die neue Beiträge verlinken. Diese Websites sehen die IP-Adresse des Servers. Links in Direktnachrichten werden nie abgerufen.',
    es: 'Este servidor obtiene el título y la imagen de las páginas enlazadas en las publicaciones nuevas. Esos sitios ven la dirección IP del servidor. Los enlaces de los mensajes directos nunca se consultan.',
    fr: 'Ce serveur récupère le titre et l’image des pages liées dans les nouvelles publications. Ces sites voient l’adresse IP du serveur. Les liens des messages privés ne sont jamais consultés.',
    ja: 'このサーバーは、新しい投稿のリンク先からタイトルと画像を取得します。リンク先のサイトにはサーバーのIPアドレスが伝わります。ダイレクトメッセージ内のリンクは取得しません。',
    ar: 'يجلب هذا الخادم عنوان وصورة الصفحات التي تشير إليها المنشورات الجديدة. ترى تلك المواقع عنوان IP الخاص بالخادم. لا تُجلب روابط الرسائل الخاصة أبدًا.',
  },
  'linkPreviews.remove': {
    en: 'Remove link preview',
    de: 'Linkvorschau entfernen',
    es: 'Quitar la vista previa',
    fr: 'Retirer l’aperçu du lien',
    ja: 'リンクプレビューを削除',
    ar: 'إزالة معاينة الرابط',
  },
  'linkPreviews.removeHint': {
    en: 'The link stays in your post. You cannot bring the preview back, even by editing the post.',
    de: 'Der Link bleibt in deinem Beitrag. Du kannst die Vorschau nicht zurückholen, auch nicht durch Bearbeiten.',
    es: 'El enlace sigue en tu publicación. No podrás recuperar la vista previa, ni siquiera editándola.',
    fr: 'Le lien reste dans ta publication. Tu ne pourras pas rétablir l’aperçu, même en la modifiant.',
    ja: 'リンクは投稿に残ります。投稿を編集してもプレビューは元に戻せません。',
    ar: 'يبقى الرابط في منشورك. لا يمكنك استعادة المعاينة، حتى بتعديل المنشور.',
  },
} as const satisfies Texts;
