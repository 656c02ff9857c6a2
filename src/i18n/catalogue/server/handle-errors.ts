import type { Texts } from '../../text.ts';

export const handleErrorTexts = {
  'error.handleReserved': {
    en: 'This username is reserved for another account. Choose a different one.',
    de: 'Dieser Nutzername ist für ein anderes Konto reserviert. Wähle einen anderen.',
    es: 'Este nombre de usuario está reservado para otra cuenta. Elige otro.',
    fr: 'Ce nom d’utilisateur est réservé à un autre compte. Choisis-en un autre.',
    ja: 'このユーザー名は別のアカウント用に予約されています。別の名前を選んでください。',
    ar: 'اسم المستخدم هذا محفوظ لحساب آخر. اختر اسمًا مختلفًا.',
  },
  'error.handleChangesOff': {
    en: 'On this site, only an admin can change your username.',
    de: 'Auf dieser Website kann nur ein Admin deinen Nutzernamen ändern.',
    es: 'En este sitio, solo un administrador puede cambiar tu nombre de usuario.',
    fr: 'Sur ce site, seul un administrateur peut changer ton nom d’utilisateur.',
    ja: 'このサイトでは、ユーザー名を変更できるのは管理者だけです。',
    ar: 'في هذا الموقع، لا يمكن تغيير اسم المستخدم إلا بواسطة مسؤول.',
  },
  'error.handleManaged': {
    en: 'Your username comes from the app that created your account. Change it there.',
    de: 'Dein Nutzername kommt aus der App, die dein Konto erstellt hat. Ändere ihn dort.',
    es: 'Tu nombre de usuario proviene de la aplicación que creó tu cuenta. Cámbialo allí.',
    fr: 'Ton nom d’utilisateur vient de l’application qui a créé ton compte. Change-le là-bas.',
    ja: 'ユーザー名はアカウントを作成したアプリで管理されています。そのアプリで変更してください。',
    ar: 'يأتي اسم المستخدم من التطبيق الذي أنشأ حسابك. غيّره من هناك.',
  },
  'error.tooManyHandleChanges': {
    en: 'You can change your username {max} times in {days} days. Try again later, or ask an admin.',
    de: 'Du kannst deinen Nutzernamen {max}-mal in {days} Tagen ändern. Versuch es später noch einmal oder frag einen Admin.',
    es: 'Puedes cambiar tu nombre de usuario {max} veces cada {days} días. Inténtalo más tarde o pídeselo a un administrador.',
    fr: 'Tu peux changer de nom d’utilisateur {max} fois en {days} jours. Réessaie plus tard ou demande à un administrateur.',
    ja: 'ユーザー名は{days}日間に{max}回まで変更できます。後でもう一度試すか、管理者に依頼してください。',
    ar: 'يمكنك تغيير اسم المستخدم {max} مرات خلال {days} يومًا. حاول لاحقًا أو اطلب ذلك من مسؤول.',
  },
  'error.notAFormerHandle': {
    en: 'This is not a former username of the account.',
    de: 'Das ist kein früherer Nutzername dieses Kontos.',
    es: 'Este no es un nombre de usuario anterior de la cuenta.',
    fr: 'Ce n’est pas un ancien nom d’utilisateur de ce compte.',
    ja: 'これはこのアカウントの以前のユーザー名ではありません。',
    ar: 'هذا ليس اسم مستخدم سابقًا لهذا الحساب.',
  },
} as const satisfies Texts;
