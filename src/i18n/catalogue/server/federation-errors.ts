import type { Texts } from '../../text.ts';

export const federationErrorTexts = {
  'error.remoteAccount': {
    en: 'This is not possible for an account on another server.',
    de: 'Das ist bei einem Konto auf einem anderen Server nicht möglich.',
    es: 'Esto no es posible con una cuenta de otro servidor.',
    fr: 'Ce n’est pas possible pour un compte d’un autre serveur.',
    ja: '他のサーバーのアカウントにはこの操作を行えません。',
    ar: 'لا يمكن ذلك لحساب على خادم آخر.',
  },
  'error.notFederating': {
    en: 'This site is not connected to other servers.',
    de: 'Diese Website ist nicht mit anderen Servern verbunden.',
    es: 'Este sitio no está conectado con otros servidores.',
    fr: 'Ce site n’est pas connecté à d’autres serveurs.',
    ja: 'このサイトは他のサーバーと接続していません。',
    ar: 'هذا الموقع غير متصل بخوادم أخرى.',
  },
  'error.localOnly': {
    en: 'Your account is kept on this site. Change that in your privacy settings to reach other servers.',
    de: 'Dein Konto bleibt auf dieser Website. Ändere das in den Privatsphäre-Einstellungen, um andere Server zu erreichen.',
    es: 'Tu cuenta se limita a este sitio. Cámbialo en los ajustes de privacidad para llegar a otros servidores.',
    fr: 'Ton compte est limité à ce site. Modifie tes paramètres de confidentialité pour joindre d’autres serveurs.',
    ja: 'アカウントはこのサイト内に限定されています。他のサーバーとやり取りするにはプライバシー設定を変更してください。',
    ar: 'حسابك مقتصر على هذا الموقع. غيّر ذلك في إعدادات الخصوصية للتواصل مع خوادم أخرى.',
  },
  'error.domainBlocked': {
    en: 'This site does not connect to {host}.',
    de: 'Diese Website verbindet sich nicht mit {host}.',
    es: 'Este sitio no se conecta con {host}.',
    fr: 'Ce site ne se connecte pas à {host}.',
    ja: 'このサイトは {host} に接続しません。',
    ar: 'هذا الموقع لا يتصل بـ {host}.',
  },
  'error.serverUnreachable': {
    en: '{host} did not respond. Check the address, or try again later.',
    de: '{host} hat nicht geantwortet. Prüfe die Adresse oder versuche es später erneut.',
    es: '{host} no respondió. Comprueba la dirección o inténtalo más tarde.',
    fr: '{host} n’a pas répondu. Vérifie l’adresse ou réessaie plus tard.',
    ja: '{host} から応答がありません。アドレスを確認するか、後でもう一度お試しください。',
    ar: 'لم يستجب {host}. تحقق من العنوان أو حاول لاحقًا.',
  },
} as const satisfies Texts;
