import type { Texts } from '../text.ts';

export const exportTexts = {
  'Your data': { de: 'Deine Daten', es: 'Tus datos', fr: 'Tes données', ja: 'あなたのデータ', ar: 'بياناتك' },
  'Export my data': {
    de: 'Meine Daten exportieren',
    es: 'Exportar mis datos',
    fr: 'Exporter mes données',
    ja: 'データをエクスポート',
    ar: 'تصدير بياناتي',
  },
  'A ZIP with your posts, pictures and lists: as pages for your browser, and as files for other networks.': {
    de: 'Ein ZIP mit deinen Beiträgen, Bildern und Listen: als Seiten für deinen Browser und als Dateien für andere Netzwerke.',
    es: 'Un ZIP con tus publicaciones, imágenes y listas: como páginas para tu navegador y como archivos para otras redes.',
    fr: 'Un ZIP avec tes publications, images et listes : en pages pour ton navigateur et en fichiers pour d’autres réseaux.',
    ja: '投稿、画像、各種一覧をZIPにまとめます。ブラウザで読めるページと、他のネットワーク用のファイルが入っています。',
    ar: 'ملف ZIP فيه منشوراتك وصورك وقوائمك: صفحات لمتصفحك وملفات للشبكات الأخرى.',
  },
  'The export broke off. Try again.': {
    de: 'Der Export ist abgebrochen. Versuch es noch einmal.',
    es: 'La exportación se interrumpió. Inténtalo de nuevo.',
    fr: 'L’export s’est interrompu. Réessaie.',
    ja: 'エクスポートが中断されました。もう一度お試しください。',
    ar: 'انقطع التصدير. حاول مجددًا.',
  },
  'Another export is under way. Try again when it is done.': {
    de: 'Ein anderer Export läuft gerade. Versuch es danach noch einmal.',
    es: 'Hay otra exportación en curso. Inténtalo cuando termine.',
    fr: 'Un autre export est en cours. Réessaie quand il sera fini.',
    ja: '別のエクスポートを実行中です。終わってからお試しください。',
    ar: 'هناك تصدير آخر جارٍ. حاول بعد انتهائه.',
  },
  'Older entries': {
    de: 'Ältere Einträge',
    es: 'Entradas anteriores',
    fr: 'Entrées plus anciennes',
    ja: 'さらに古い項目',
    ar: 'عناصر أقدم',
  },
  Reposts: { de: 'Geteilte Beiträge', es: 'Republicaciones', fr: 'Repartages', ja: 'リポスト', ar: 'إعادات النشر' },
  'People you follow': {
    de: 'Leute, denen du folgst',
    es: 'Personas a las que sigues',
    fr: 'Personnes que tu suis',
    ja: 'フォロー中の人',
    ar: 'من تتابعهم',
  },
  'People who follow you': {
    de: 'Leute, die dir folgen',
    es: 'Personas que te siguen',
    fr: 'Personnes qui te suivent',
    ja: 'フォロワー',
    ar: 'من يتابعونك',
  },
  'An answer to @{handle}': {
    de: 'Eine Antwort an @{handle}',
    es: 'Una respuesta a @{handle}',
    fr: 'Une réponse à @{handle}',
    ja: '@{handle}への返信',
    ar: 'رد على @{handle}',
  },
  'The JSON and CSV files in this folder are for other networks.': {
    de: 'Die JSON- und CSV-Dateien in diesem Ordner sind für andere Netzwerke.',
    es: 'Los archivos JSON y CSV de esta carpeta son para otras redes.',
    fr: 'Les fichiers JSON et CSV de ce dossier sont destinés à d’autres réseaux.',
    ja: 'このフォルダのJSONとCSVは、他のネットワーク用のファイルです。',
    ar: 'ملفات JSON وCSV في هذا المجلد مخصصة للشبكات الأخرى.',
  },
} satisfies Texts;
