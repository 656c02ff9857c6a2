import type { Texts } from '../../text.ts';

export const moveErrorTexts = {
  'error.accountMoved': {
    en: 'This account has moved. Use the new account that its profile names.',
    de: 'Dieses Konto ist umgezogen. Verwende das neue Konto, das im Profil steht.',
    es: 'Esta cuenta se ha trasladado. Usa la cuenta nueva que indica su perfil.',
    fr: 'Ce compte a déménagé. Utilise le nouveau compte indiqué sur son profil.',
    ja: 'このアカウントは引っ越しました。プロフィールに記載の新しいアカウントを使ってください。',
    ar: 'انتقل هذا الحساب. استخدم الحساب الجديد المذكور في ملفه الشخصي.',
  },
  'error.tooManyAliases': {
    en: 'You can have at most {max} aliases. Remove one first.',
    de: 'Du kannst höchstens {max} Aliasse haben. Entferne zuerst einen.',
    es: 'Puedes tener como máximo {max} alias. Quita uno primero.',
    fr: 'Tu peux avoir au plus {max} alias. Retires-en un d’abord.',
    ja: 'エイリアスは{max}件までです。先に1件削除してください。',
    ar: 'الحد الأقصى للأسماء البديلة هو {max}. أزل أحدها أولًا.',
  },
  'error.remoteAccountNotFound': {
    en: 'No account on another server was found. Enter its full address, such as name@example.org.',
    de: 'Auf anderen Servern wurde kein Konto gefunden. Gib die vollständige Adresse ein, etwa name@example.org.',
    es: 'No se encontró ninguna cuenta en otro servidor. Escribe su dirección completa, como name@example.org.',
    fr: 'Aucun compte n’a été trouvé sur un autre serveur. Saisis son adresse complète, comme name@example.org.',
    ja: '他のサーバーにアカウントが見つかりません。name@example.org のような完全なアドレスを入力してください。',
    ar: 'لم يُعثر على حساب في خادم آخر. أدخل عنوانه الكامل، مثل name@example.org.',
  },
  'error.aliasRequired': {
    en: 'The new account does not list this one as an alias. Add the alias there, and try again in a few minutes.',
    de: 'Das neue Konto führt dieses nicht als Alias. Füge den Alias dort hinzu und versuch es in ein paar Minuten erneut.',
    es: 'La cuenta nueva no tiene esta como alias. Añade el alias allí y vuelve a intentarlo en unos minutos.',
    fr: 'Le nouveau compte n’a pas celui-ci comme alias. Ajoute l’alias là-bas, puis réessaie dans quelques minutes.',
    ja: '新しいアカウントにこのアカウントのエイリアスがありません。引っ越し先で追加し、数分後にもう一度お試しください。',
    ar: 'لا يذكر الحساب الجديد هذا الحساب اسمًا بديلًا. أضف الاسم البديل هناك، ثم أعد المحاولة بعد دقائق.',
  },
} as const satisfies Texts;
