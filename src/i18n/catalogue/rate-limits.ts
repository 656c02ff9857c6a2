import type { Texts } from '../text.ts';

export const rateLimitsTexts = {
  'This account has done too much within an hour. Try again later.': {
    de: 'Dieses Konto hat in einer Stunde zu viel getan. Versuch es später noch einmal.',
    es: 'Esta cuenta ha hecho demasiado en una hora. Inténtalo más tarde.',
    fr: 'Ce compte en a trop fait en une heure. Réessaie plus tard.',
    ja: '1時間あたりの操作が多すぎます。後でもう一度お試しください。',
    ar: 'تجاوز هذا الحساب الحد المسموح به في ساعة. حاول لاحقًا.',
  },
  'Your account may post or repost {max} times an hour. Try again in {minutes} min.': {
    de: 'Dein Konto darf {max}-mal pro Stunde posten oder teilen. Versuch es in {minutes} Min. wieder.',
    es: 'Tu cuenta puede publicar o compartir {max} veces por hora. Inténtalo de nuevo en {minutes} min.',
    fr: 'Ton compte peut publier ou repartager {max} fois par heure. Réessaie dans {minutes} min.',
    ja: '投稿とリポストは1時間に{max}回までです。{minutes}分後にもう一度お試しください。',
    ar: 'حد النشر وإعادة النشر لحسابك في الساعة هو {max}. حاول مجددًا بعد {minutes} د.',
  },
  'Your account may mention or answer {max} people an hour. Try again in {minutes} min.': {
    de: 'Dein Konto darf pro Stunde {max} Leute erwähnen oder ihnen antworten. Versuch es in {minutes} Min. wieder.',
    es: 'Tu cuenta puede mencionar o responder a {max} personas por hora. Inténtalo de nuevo en {minutes} min.',
    fr: 'Ton compte peut mentionner {max} personnes par heure, réponses comprises. Réessaie dans {minutes} min.',
    ja: 'メンションと返信は1時間に{max}人までです。{minutes}分後にもう一度お試しください。',
    ar: 'حد الإشارات والردود لحسابك في الساعة هو {max}. حاول مجددًا بعد {minutes} د.',
  },
  'Your account may write {max} times an hour to somebody who neither follows nor answers you. Try again in {minutes} min.': {
    de: 'Dein Konto darf {max}-mal pro Stunde jemandem schreiben, der dir weder folgt noch antwortet. Versuch es in {minutes} Min. wieder.',
    es: 'Tu cuenta puede escribir {max} veces por hora a alguien que ni te sigue ni te responde. Inténtalo de nuevo en {minutes} min.',
    fr: 'Ton compte peut écrire {max} fois par heure à quelqu’un qui ne te suit pas et ne te répond pas. Réessaie dans {minutes} min.',
    ja: 'あなたをフォローしておらず返信もない相手への投稿は、1時間に{max}回までです。{minutes}分後にもう一度お試しください。',
    ar: 'حد الكتابة في الساعة إلى من لا يتابعك ولا يرد عليك هو {max}. حاول مجددًا بعد {minutes} د.',
  },
  'Your account may upload {max} pictures an hour. Try again in {minutes} min.': {
    de: 'Dein Konto darf pro Stunde {max} Bilder hochladen. Versuch es in {minutes} Min. wieder.',
    es: 'Tu cuenta puede subir {max} imágenes por hora. Inténtalo de nuevo en {minutes} min.',
    fr: 'Ton compte peut envoyer {max} images par heure. Réessaie dans {minutes} min.',
    ja: '画像のアップロードは1時間に{max}枚までです。{minutes}分後にもう一度お試しください。',
    ar: 'حد رفع الصور لحسابك في الساعة هو {max}. حاول مجددًا بعد {minutes} د.',
  },
  'Your account may change its profile {max} times an hour. Try again in {minutes} min.': {
    de: 'Dein Konto darf das Profil {max}-mal pro Stunde ändern. Versuch es in {minutes} Min. wieder.',
    es: 'Tu cuenta puede cambiar su perfil {max} veces por hora. Inténtalo de nuevo en {minutes} min.',
    fr: 'Ton compte peut modifier son profil {max} fois par heure. Réessaie dans {minutes} min.',
    ja: 'プロフィールの変更は1時間に{max}回までです。{minutes}分後にもう一度お試しください。',
    ar: 'حد تعديلات الملف الشخصي لحسابك في الساعة هو {max}. حاول مجددًا بعد {minutes} د.',
  },
  'Your account may perform {max} actions an hour. Try again in {minutes} min.': {
    de: 'Dein Konto darf pro Stunde {max} Aktionen ausführen. Versuch es in {minutes} Min. wieder.',
    es: 'Tu cuenta puede realizar {max} acciones por hora. Inténtalo de nuevo en {minutes} min.',
    fr: 'Ton compte peut effectuer {max} actions par heure. Réessaie dans {minutes} min.',
    ja: '操作は1時間に{max}回までです。{minutes}分後にもう一度お試しください。',
    ar: 'حد الإجراءات لحسابك في الساعة هو {max}. حاول مجددًا بعد {minutes} د.',
  },
  'Your account may follow {max} people an hour. Try again in {minutes} min.': {
    de: 'Dein Konto darf pro Stunde {max} Leuten folgen. Versuch es in {minutes} Min. wieder.',
    es: 'Tu cuenta puede seguir a {max} personas por hora. Inténtalo de nuevo en {minutes} min.',
    fr: 'Ton compte peut suivre {max} personnes par heure. Réessaie dans {minutes} min.',
    ja: 'フォローは1時間に{max}人までです。{minutes}分後にもう一度お試しください。',
    ar: 'حد المتابعات لحسابك في الساعة هو {max}. حاول مجددًا بعد {minutes} د.',
  },
} satisfies Texts;
