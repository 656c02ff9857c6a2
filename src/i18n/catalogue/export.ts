import type { Texts } from '../text.ts';

export const exportTexts = {
  'export.title': {
    en: 'Export your data',
    de: 'Deine Daten exportieren',
    es: 'Exportar tus datos',
    fr: 'Exporter tes données',
    ja: 'データのエクスポート',
    ar: 'تصدير بياناتك',
  },
  'export.intro': {
    en: 'Download a ZIP archive of your posts, images, videos and lists. It contains pages that you can open in a browser, and files for importing into other networks.',
    de: 'Lade ein ZIP-Archiv mit deinen Beiträgen, Bildern, Videos und Listen herunter: als Seiten für deinen Browser und als Dateien für andere Netzwerke.',
    es: 'Descarga un ZIP con tus publicaciones, imágenes, vídeos y listas: como páginas para tu navegador y como archivos para otras redes.',
    fr: 'Télécharge un ZIP avec tes publications, images, vidéos et listes : en pages pour ton navigateur et en fichiers pour d’autres réseaux.',
    ja: '投稿、画像、動画、各種一覧をZIPにまとめます。ブラウザーで読めるページと、他のネットワーク用のファイルが入っています。',
    ar: 'نزّل ملف ZIP فيه منشوراتك وصورك ومقاطعك وقوائمك: صفحات لمتصفحك وملفات للشبكات الأخرى.',
  },
  'export.start': {
    en: 'Export my data',
    de: 'Meine Daten exportieren',
    es: 'Exportar mis datos',
    fr: 'Exporter mes données',
    ja: 'データをエクスポート',
    ar: 'تصدير بياناتي',
  },
  'export.interrupted': {
    en: 'The export was interrupted. Try again.',
    de: 'Der Export wurde unterbrochen. Versuch es noch einmal.',
    es: 'La exportación se interrumpió. Inténtalo de nuevo.',
    fr: 'L’export s’est interrompu. Réessaie.',
    ja: 'エクスポートが中断されました。もう一度お試しください。',
    ar: 'انقطع التصدير. حاول مجددًا.',
  },
  'export.replyTo': {
    en: 'Reply to @{handle}',
    de: 'Antwort an @{handle}',
    es: 'Respuesta a @{handle}',
    fr: 'Réponse à @{handle}',
    ja: '@{handle}への返信',
    ar: 'رد على @{handle}',
  },
  'export.filesHint': {
    en: 'The JSON and CSV files in this folder are for importing into other networks.',
    de: 'Die JSON- und CSV-Dateien in diesem Ordner sind für andere Netzwerke.',
    es: 'Los archivos JSON y CSV de esta carpeta son para otras redes.',
    fr: 'Les fichiers JSON et CSV de ce dossier sont destinés à d’autres réseaux.',
    ja: 'このフォルダのJSONとCSVは、他のネットワーク用のファイルです。',
    ar: 'ملفات JSON وCSV في هذا المجلد مخصصة للشبكات الأخرى.',
  },
} as const satisfies Texts;
