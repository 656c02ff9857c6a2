import type { Texts } from '../../text.ts';

export const directMessageErrorTexts = {
  'error.messageEmpty': {
    en: 'A message needs some text or an attachment.',
    de: 'Eine Nachricht braucht Text oder einen Anhang.',
    es: 'Un mensaje necesita texto o un archivo adjunto.',
    fr: 'Un message doit contenir du texte ou une pièce jointe.',
    ja: 'メッセージには本文か添付ファイルが必要です。',
    ar: 'تحتاج الرسالة إلى نص أو مرفق.',
  },
  'error.messageTooLong': {
    en: 'A message can have at most {max} characters.',
    de: 'Eine Nachricht darf höchstens {max} Zeichen lang sein.',
    es: 'Un mensaje puede tener como máximo {max} caracteres.',
    fr: 'Un message ne peut pas dépasser {max} caractères.',
    ja: 'メッセージは{max}文字以内にしてください。',
    ar: 'الحد الأقصى لعدد أحرف الرسالة هو {max}.',
  },
  'error.messageNotFound': {
    en: 'Message not found.',
    de: 'Nachricht nicht gefunden.',
    es: 'No se encontró el mensaje.',
    fr: 'Message introuvable.',
    ja: 'メッセージが見つかりません。',
    ar: 'لم يُعثر على الرسالة.',
  },
  'error.conversationClosed': {
    en: 'You cannot send messages in this conversation, because of a block or because the other accounts are no longer available.',
    de: 'Du kannst in dieser Unterhaltung nicht schreiben, weil jemand blockiert ist oder die anderen Konten nicht mehr verfügbar sind.',
    es: 'No puedes enviar mensajes en esta conversación por un bloqueo o porque las otras cuentas ya no están disponibles.',
    fr: 'Tu ne peux pas écrire dans cette conversation en raison d’un blocage ou parce que les autres comptes ne sont plus disponibles.',
    ja: 'ブロック中か、相手のアカウントが利用できないため、この会話には送信できません。',
    ar: 'لا يمكنك إرسال رسائل في هذه المحادثة بسبب حظر أو لأن الحسابات الأخرى لم تعد متاحة.',
  },
  'error.conversationNotFound': {
    en: 'Conversation not found.',
    de: 'Unterhaltung nicht gefunden.',
    es: 'No se encontró la conversación.',
    fr: 'Conversation introuvable.',
    ja: '会話が見つかりません。',
    ar: 'لم يُعثر على المحادثة.',
  },
  'error.recipientsInvalid': {
    en: 'You can send a message to between 1 and {max} other people.',
    de: 'Du kannst eine Nachricht an 1 bis {max} andere Personen senden.',
    es: 'Puedes enviar un mensaje a entre 1 y {max} personas.',
    fr: 'Un message doit avoir de 1 à {max} destinataires.',
    ja: 'メッセージの宛先は自分以外の1〜{max}人にしてください。',
    ar: 'اختر مستلمًا واحدًا على الأقل، والحد الأقصى {max}.',
  },
} as const satisfies Texts;
