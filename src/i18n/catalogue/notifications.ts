import type { Texts } from '../text.ts';

export const notificationsTexts = {
  'All::notifications': { de: 'Alle', es: 'Todas', fr: 'Toutes', ja: 'すべて', ar: 'الكل' },
  'New::notification': { de: 'Neu', es: 'Nueva', fr: 'Nouveau', ja: '新着', ar: 'جديد' },
  Mentions: { de: 'Erwähnungen', es: 'Menciones', fr: 'Mentions', ja: 'メンション', ar: 'الإشارات' },
  Strangers: { de: 'Fremde', es: 'Desconocidos', fr: 'Inconnus', ja: 'フォロー外', ar: 'الغرباء' },
  'What people write to you stands here.': {
    de: 'Was dir jemand schreibt, steht hier.',
    es: 'Aquí aparece lo que te escriben.',
    fr: 'Ce qu’on t’écrit apparaît ici.',
    ja: 'あなた宛ての投稿がここに表示されます。',
    ar: 'يظهر هنا ما يكتبه الناس إليك.',
  },
  'Too much?': { de: 'Zu viel?', es: '¿Demasiado?', fr: 'C’est trop ?', ja: '通知を減らす', ar: 'إزعاج كثير؟' },
  'Keep strangers apart': {
    de: 'Fremde getrennt halten',
    es: 'Apartar a los desconocidos',
    fr: 'Mettre les inconnus à part',
    ja: 'フォロー外の通知を分ける',
    ar: 'فصل إشعارات الغرباء',
  },
  'What comes from people you do not follow waits silently in a tab of its own. They are not told.': {
    de: 'Was von Leuten kommt, denen du nicht folgst, wartet still in einem eigenen Tab. Sie erfahren es nicht.',
    es: 'Lo que llega de personas a las que no sigues espera en silencio en otra pestaña. No se les avisa.',
    fr: 'Ce qui vient des personnes que tu ne suis pas attend en silence dans un onglet à part. Elles n’en savent rien.',
    ja: 'フォローしていない人からの通知は、専用のタブに静かに届きます。相手には知らされません。',
    ar: 'ما يصلك ممن لا تتابعهم ينتظر بصمت في تبويب خاص، ولن يعلموا بذلك.',
  },
  'Several people whom you do not follow are writing to you. You do not have to read it.': {
    de: 'Mehrere Leute, denen du nicht folgst, schreiben dir. Du musst das nicht lesen.',
    es: 'Te escriben varias personas a las que no sigues. No tienes por qué leerlo.',
    fr: 'Plusieurs personnes que tu ne suis pas t’écrivent. Rien ne t’oblige à les lire.',
    ja: 'フォローしていない複数の人から投稿が届いています。無理に読む必要はありません。',
    ar: 'يكتب إليك عدة أشخاص لا تتابعهم. ليس عليك أن تقرأ ذلك.',
  },
} satisfies Texts;
