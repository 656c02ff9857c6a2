import type { Texts } from '../text.ts';

export const oauthTexts = {
 "Allow {app} to use your account?": {
  "de": "Darf {app} dein Konto nutzen?",
  "es": "¿Permites que {app} use tu cuenta?",
  "fr": "Autoriser {app} à utiliser ton compte ?",
  "ja": "{app} にアカウントの利用を許可しますか？",
  "ar": "هل تسمح لتطبيق {app} باستخدام حسابك؟"
 },
 "Log in to connect {app}.": {
  "de": "Melde dich an, um {app} zu verbinden.",
  "es": "Inicia sesión para conectar {app}.",
  "fr": "Connecte-toi pour associer {app}.",
  "ja": "{app} と連携するにはログインしてください。",
  "ar": "سجّل الدخول لربط {app}."
 },
 "Use another account": {
  "de": "Anderes Konto verwenden",
  "es": "Usar otra cuenta",
  "fr": "Utiliser un autre compte",
  "ja": "別のアカウントを使う",
  "ar": "استخدام حساب آخر"
 },
 "Allow": {
  "de": "Erlauben",
  "es": "Permitir",
  "fr": "Autoriser",
  "ja": "許可する",
  "ar": "السماح"
 },
 "Do not allow": {
  "de": "Nicht erlauben",
  "es": "No permitir",
  "fr": "Ne pas autoriser",
  "ja": "許可しない",
  "ar": "عدم السماح"
 },
 "Read all that you can see, also your messages": {
  "de": "Alles lesen, was du siehst, auch deine Nachrichten",
  "es": "Leer todo lo que ves, también tus mensajes",
  "fr": "Lire tout ce que tu vois, y compris tes messages",
  "ja": "メッセージを含め、あなたに見えるすべてを読む",
  "ar": "قراءة كل ما تراه، بما فيه رسائلك"
 },
 "Post, change and delete in your name": {
  "de": "In deinem Namen posten, ändern und löschen",
  "es": "Publicar, cambiar y eliminar en tu nombre",
  "fr": "Publier, modifier et supprimer en ton nom",
  "ja": "あなたとして投稿、変更、削除する",
  "ar": "النشر والتعديل والحذف باسمك"
 },
 "Follow, mute and block people": {
  "de": "Leuten folgen, sie stummschalten und blockieren",
  "es": "Seguir, silenciar y bloquear a personas",
  "fr": "Suivre, masquer et bloquer des personnes",
  "ja": "フォロー、ミュート、ブロックする",
  "ar": "متابعة الأشخاص وكتمهم وحظرهم"
 },
 "Receive your notifications and messages by push": {
  "de": "Deine Mitteilungen und Nachrichten per Push empfangen",
  "es": "Recibir tus notificaciones y mensajes por push",
  "fr": "Recevoir tes notifications et messages par push",
  "ja": "通知とメッセージをプッシュで受け取る",
  "ar": "تلقي إشعاراتك ورسائلك فوريًا"
 },
 "See your profile": {
  "de": "Dein Profil sehen",
  "es": "Ver tu perfil",
  "fr": "Voir ton profil",
  "ja": "プロフィールを見る",
  "ar": "الاطلاع على ملفك الشخصي"
 },
 "Read: {subjects}": {
  "de": "Lesen: {subjects}",
  "es": "Leer: {subjects}",
  "fr": "Lire : {subjects}",
  "ja": "読み取り：{subjects}",
  "ar": "قراءة: {subjects}"
 },
 "Change: {subjects}": {
  "de": "Ändern: {subjects}",
  "es": "Cambiar: {subjects}",
  "fr": "Modifier : {subjects}",
  "ja": "変更：{subjects}",
  "ar": "تعديل: {subjects}"
 },
 "Posts and messages::scope": {
  "de": "Beiträge und Nachrichten",
  "es": "Publicaciones y mensajes",
  "fr": "Publications et messages",
  "ja": "投稿とメッセージ",
  "ar": "المنشورات والرسائل"
 },
 "Blocked people::scope": {
  "de": "Blockierte Leute",
  "es": "Personas bloqueadas",
  "fr": "Personnes bloquées",
  "ja": "ブロックした人",
  "ar": "المحظورون"
 },
 "Muted people::scope": {
  "de": "Stummgeschaltete Leute",
  "es": "Personas silenciadas",
  "fr": "Personnes masquées",
  "ja": "ミュートした人",
  "ar": "المكتومون"
 },
 "Whom you follow::scope": {
  "de": "Wem du folgst",
  "es": "A quién sigues",
  "fr": "Tes abonnements",
  "ja": "フォロー中の人",
  "ar": "من تتابعهم"
 },
 "Your lists::scope": {
  "de": "Deine Listen",
  "es": "Tus listas",
  "fr": "Tes listes",
  "ja": "あなたのリスト",
  "ar": "قوائمك"
 },
 "Your conversations::scope": {
  "de": "Deine Unterhaltungen",
  "es": "Tus conversaciones",
  "fr": "Tes conversations",
  "ja": "あなたの会話",
  "ar": "محادثاتك"
 },
 "Your pictures::scope": {
  "de": "Deine Bilder",
  "es": "Tus imágenes",
  "fr": "Tes images",
  "ja": "あなたの画像",
  "ar": "صورك"
 },
 "Your reports::scope": {
  "de": "Deine Meldungen",
  "es": "Tus denuncias",
  "fr": "Tes signalements",
  "ja": "あなたの通報",
  "ar": "بلاغاتك"
 },
 "Access goes to {place}.": {
  "de": "Den Zugang erhält {place}.",
  "es": "El acceso se da a {place}.",
  "fr": "L’accès est donné à {place}.",
  "ja": "アクセス権は {place} に渡されます。",
  "ar": "يُمنح الوصول إلى {place}."
 },
 "Apps choose their own names. Allow only one that you have just opened. You can end its session in the settings.": {
  "de": "Apps wählen ihren Namen selbst. Erlaube nur eine, die du gerade geöffnet hast. In den Einstellungen kannst du ihre Sitzung beenden.",
  "es": "Las apps eligen su nombre. Permite solo una que acabes de abrir. Puedes cerrar su sesión en los ajustes.",
  "fr": "Les applis choisissent leur nom. N’autorise que celle que tu viens d’ouvrir. Tu peux fermer sa session dans les réglages.",
  "ja": "アプリの名前は自己申告です。今開いたアプリだけを許可してください。セッションは設定で終了できます。",
  "ar": "تختار التطبيقات أسماءها بنفسها. لا تسمح إلا لتطبيق فتحته للتو. يمكنك إنهاء جلسته من الإعدادات."
 },
 "You have allowed it": {
  "de": "Du hast es erlaubt",
  "es": "Lo has permitido",
  "fr": "Tu l’as autorisé",
  "ja": "許可しました",
  "ar": "لقد سمحت بذلك"
 },
 "The app gets no access": {
  "de": "Die App erhält keinen Zugang",
  "es": "La app no tendrá acceso",
  "fr": "L’appli n’aura pas accès",
  "ja": "アプリはアクセスできません",
  "ar": "لن يحصل التطبيق على وصول"
 },
 "Copy this code into {app}. Give it to nobody else.": {
  "de": "Kopiere diesen Code in {app}. Gib ihn sonst niemandem.",
  "es": "Copia este código en {app}. No se lo des a nadie más.",
  "fr": "Copie ce code dans {app}. Ne le donne à personne d’autre.",
  "ja": "このコードを {app} に貼り付けてください。他の人には渡さないでください。",
  "ar": "انسخ هذا الرمز إلى {app}. لا تعطه لأحد آخر."
 },
 "Back to {app}": {
  "de": "Zurück zu {app}",
  "es": "Volver a {app}",
  "fr": "Retour à {app}",
  "ja": "{app} に戻る",
  "ar": "العودة إلى {app}"
 },
 "App: {name}": {
  "de": "App: {name}",
  "es": "App: {name}",
  "fr": "Appli : {name}",
  "ja": "アプリ：{name}",
  "ar": "تطبيق: {name}"
 },
 "This app is not registered here. Remove this server in the app, and add it again.": {
  "de": "Diese App ist hier nicht registriert. Entferne diesen Server in der App und füge ihn neu hinzu.",
  "es": "Esta app no está registrada aquí. Quita este servidor en la app y vuelve a añadirlo.",
  "fr": "Cette appli n’est pas enregistrée ici. Retire ce serveur dans l’appli, puis ajoute-le de nouveau.",
  "ja": "このアプリは登録されていません。アプリでこのサーバーを削除し、もう一度追加してください。",
  "ar": "هذا التطبيق غير مسجّل هنا. أزل هذا الخادم من التطبيق ثم أضفه من جديد."
 }
} satisfies Texts;
