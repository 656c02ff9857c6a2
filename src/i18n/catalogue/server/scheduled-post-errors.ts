import type { Texts } from '../../text.ts';

export const scheduledPostErrorTexts = {
  'error.scheduleInPast': {
    en: 'The scheduled time has passed. Choose a time in the future.',
    de: 'Der geplante Zeitpunkt ist vorbei. Wähle einen Zeitpunkt in der Zukunft.',
    es: 'La hora programada ya pasó. Elige una hora futura.',
    fr: 'L’heure programmée est passée. Choisis une heure à venir.',
    ja: '予約日時が過ぎています。未来の日時を選んでください。',
    ar: 'لقد مضى الوقت المحدد. اختر وقتًا في المستقبل.',
  },
  'error.scheduleInterrupted': {
    en: 'The site was restored to an earlier state, so you may have published or canceled this post already. If you still want it, choose a new time.',
    de: 'Die Website wurde auf einen früheren Stand zurückgesetzt. Vielleicht hast du diesen Beitrag schon veröffentlicht oder gelöscht. Wenn du ihn noch möchtest, wähle einen neuen Zeitpunkt.',
    es: 'El sitio se restauró a un estado anterior, así que puede que ya hayas publicado o cancelado esta publicación. Si aún la quieres, elige una nueva hora.',
    fr: 'Le site a été restauré à un état antérieur : tu as peut-être déjà publié ou annulé cette publication. Si tu la veux toujours, choisis une nouvelle heure.',
    ja: 'サイトが以前の状態に復元されたため、この投稿はすでに公開または取り消しされていた可能性があります。投稿する場合は、新しい日時を選んでください。',
    ar: 'استُعيد الموقع إلى حالة سابقة، فربما نشرت هذا المنشور أو ألغيته من قبل. إن كنت لا تزال تريده فاختر وقتًا جديدًا.',
  },
  'error.scheduleTooDistant': {
    en: 'You can schedule a post up to {max} years ahead. Choose an earlier date.',
    de: 'Du kannst Beiträge bis zu {max} Jahre im Voraus planen. Wähle ein früheres Datum.',
    es: 'Puedes programar con hasta {max} años de antelación. Elige una fecha anterior.',
    fr: 'Tu peux programmer jusqu’à {max} ans à l’avance. Choisis une date plus proche.',
    ja: '予約できるのは{max}年先までです。もっと早い日付を選んでください。',
    ar: 'يمكنك جدولة منشور حتى {max} سنوات مقدمًا. اختر تاريخًا أقرب.',
  },
  'error.scheduledPostNotFound': {
    en: 'Scheduled post not found. It may have been published or deleted.',
    de: 'Geplanter Beitrag nicht gefunden. Vielleicht wurde er veröffentlicht oder gelöscht.',
    es: 'No se encontró la publicación programada. Puede que se haya publicado o eliminado.',
    fr: 'Publication programmée introuvable. Elle a peut-être été publiée ou supprimée.',
    ja: '予約投稿が見つかりません。公開済みか、削除された可能性があります。',
    ar: 'لم يُعثر على المنشور المجدول. ربما نُشر أو حُذف.',
  },
  'error.tooManyScheduledPosts': {
    en: 'You can have at most {max} scheduled posts. Delete one first.',
    de: 'Du kannst höchstens {max} geplante Beiträge haben. Lösche zuerst einen.',
    es: 'Puedes tener como máximo {max} publicaciones programadas. Elimina una primero.',
    fr: 'Tu peux avoir {max} publications programmées au maximum. Supprimes-en d’abord une.',
    ja: '予約投稿は{max}件までです。先に1件削除してください。',
    ar: 'الحد الأقصى للمنشورات المجدولة هو {max}. احذف أحدها أولًا.',
  },
} as const satisfies Texts;
