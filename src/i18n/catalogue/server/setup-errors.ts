import type { Texts } from '../../text.ts';

export const setupErrorTexts = {
  'error.setupLinkInvalid': {
    en: 'This setup link has expired or is incomplete. Create a new one on the server.',
    de: 'Dieser Einrichtungslink ist abgelaufen oder unvollständig. Erstelle auf dem Server einen neuen.',
    es: 'Este enlace de configuración ha caducado o está incompleto. Crea uno nuevo en el servidor.',
    fr: 'Ce lien de configuration a expiré ou est incomplet. Crées-en un nouveau sur le serveur.',
    ja: 'このセットアップリンクは期限切れか不完全です。サーバーで新しいリンクを作成してください。',
    ar: 'انتهت صلاحية رابط الإعداد هذا أو أنه غير مكتمل. أنشئ رابطًا جديدًا على الخادم.',
  },
  'error.setupLinkUsed': {
    en: 'This setup link has already been used. If that was you, log in to continue.',
    de: 'Dieser Einrichtungslink wurde schon verwendet. Wenn du das warst, melde dich an, um fortzufahren.',
    es: 'Este enlace de configuración ya se ha usado. Si fuiste tú, inicia sesión para continuar.',
    fr: 'Ce lien de configuration a déjà été utilisé. Si c’était toi, connecte-toi pour continuer.',
    ja: 'このセットアップリンクは使用済みです。ご自身で使用した場合は、ログインして続けてください。',
    ar: 'سبق استخدام رابط الإعداد هذا. إن كنت أنت من استخدمه، فسجّل الدخول للمتابعة.',
  },
  'error.setupLinkInUse': {
    en: 'Someone else is using this setup link right now, so nothing was saved. Try again in a moment.',
    de: 'Jemand anderes verwendet diesen Einrichtungslink gerade, daher wurde nichts gespeichert. Versuch es gleich noch einmal.',
    es: 'Otra persona está usando este enlace de configuración, así que no se ha guardado nada. Inténtalo de nuevo en un momento.',
    fr: 'Quelqu’un d’autre utilise ce lien de configuration, rien n’a donc été enregistré. Réessaie dans un instant.',
    ja: 'ほかの人がこのセットアップリンクを使用中のため、何も保存されませんでした。しばらくしてからもう一度お試しください。',
    ar: 'يستخدم شخص آخر رابط الإعداد هذا الآن، لذا لم يُحفظ شيء. حاول مجددًا بعد قليل.',
  },
} as const satisfies Texts;
