import type { Texts } from '../text.ts';

export const casesTexts = {
  'Avatar removed': {
    de: 'Profilbild entfernt',
    es: 'Foto de perfil eliminada',
    fr: 'Photo de profil supprimée',
    ja: 'プロフィール画像を削除済み',
    ar: 'أُزيلت الصورة الشخصية',
  },
  'Header image removed': {
    de: 'Titelbild entfernt',
    es: 'Imagen de cabecera eliminada',
    fr: 'Bannière supprimée',
    ja: 'ヘッダー画像を削除済み',
    ar: 'أُزيلت صورة الغلاف',
  },
  'Remove header image': {
    de: 'Titelbild entfernen',
    es: 'Eliminar la imagen de cabecera',
    fr: 'Supprimer la bannière',
    ja: 'ヘッダー画像を削除',
    ar: 'إزالة صورة الغلاف',
  },
  Avatar: { de: 'Profilbild', es: 'Foto de perfil', fr: 'Photo de profil', ja: 'プロフィール画像', ar: 'الصورة الشخصية' },
  'Header image': { de: 'Titelbild', es: 'Imagen de cabecera', fr: 'Bannière', ja: 'ヘッダー画像', ar: 'صورة الغلاف' },
  'Current profile pictures': {
    de: 'Aktuelle Bilder des Profils',
    es: 'Imágenes actuales del perfil',
    fr: 'Images actuelles du profil',
    ja: '現在のプロフィールの画像',
    ar: 'صور الملف الشخصي الحالية',
  },
  'Quoted post': {
    de: 'Zitierter Beitrag',
    es: 'Publicación citada',
    fr: 'Publication citée',
    ja: '引用された投稿',
    ar: 'المنشور المقتبس',
  },
  'View post': { de: 'Beitrag ansehen', es: 'Ver la publicación', fr: 'Voir la publication', ja: '投稿を表示', ar: 'عرض المنشور' },
  'Request to join': { de: 'Beitrittsanfrage', es: 'Solicitud de registro', fr: 'Demande d’inscription', ja: '参加申請', ar: 'طلب انضمام' },
  'Another staff member has to decide this appeal.': {
    de: 'Über diesen Einspruch muss jemand anderes aus dem Team entscheiden.',
    es: 'Otra persona del equipo debe resolver esta apelación.',
    fr: 'Un autre membre de l’équipe doit traiter ce recours.',
    ja: 'この異議申し立ては別のスタッフが判断する必要があります。',
    ar: 'يجب أن يبتّ عضو آخر من الفريق في هذا الاعتراض.',
  },
  'You made this decision, so another staff member has to decide the appeal.': {
    de: 'Du hast diese Entscheidung getroffen, daher muss jemand anderes aus dem Team über den Einspruch entscheiden.',
    es: 'Tú tomaste esta decisión, así que otra persona del equipo debe resolver la apelación.',
    fr: 'Tu as pris cette décision : un autre membre de l’équipe doit donc traiter le recours.',
    ja: 'あなたが下した決定のため、異議申し立ては別のスタッフが判断する必要があります。',
    ar: 'أنت من اتخذ هذا القرار، لذا يجب أن يبتّ عضو آخر من الفريق في الاعتراض.',
  },
  'An operator suspended this account, so only an operator can change that.': {
    de: 'Ein Betreiber hat dieses Konto gesperrt, daher kann nur ein Betreiber das ändern.',
    es: 'Un administrador suspendió esta cuenta, así que solo un administrador puede cambiarlo.',
    fr: 'Un administrateur a suspendu ce compte : seul un administrateur peut modifier cela.',
    ja: 'このアカウントは運営者が停止したため、変更できるのは運営者だけです。',
    ar: 'أوقف أحد المشغّلين هذا الحساب، لذا لا يمكن تغيير ذلك إلا لمشغّل.',
  },
} satisfies Texts;
