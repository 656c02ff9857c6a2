import type { Texts } from '../text.ts';

export const channelSearchTexts = {
  'channelSearch.title': {
    en: 'Search this channel',
    de: 'In diesem Kanal suchen',
    es: 'Buscar en este canal',
    fr: 'Rechercher dans ce canal',
    ja: 'このチャンネル内を検索',
    ar: 'ابحث في هذه القناة',
  },
  'channelSearch.noPosts': {
    en: 'No matching posts in this channel',
    de: 'Keine passenden Beiträge in diesem Kanal',
    es: 'No hay publicaciones que coincidan en este canal',
    fr: 'Aucune publication correspondante dans ce canal',
    ja: 'このチャンネルに一致する投稿はありません',
    ar: 'لا منشورات مطابقة في هذه القناة',
  },
  'channelSearch.scope': {
    en: 'Search covers public posts and the channels that you can read.',
    de: 'Die Suche umfasst öffentliche Beiträge und die Kanäle, die du lesen kannst.',
    es: 'La búsqueda abarca las publicaciones públicas y los canales que puedes leer.',
    fr: 'La recherche porte sur les publications en mode public et les canaux que tu peux lire.',
    ja: '検索の対象は、公開の投稿と、あなたが読めるチャンネルです。',
    ar: 'يشمل البحث المنشورات العامة والقنوات التي يمكنك قراءتها.',
  },
  'channelSearch.noHashtagsHint': {
    en: 'Hashtags that are used only in channels are not listed here. To find them, search posts.',
    de: 'Hashtags, die nur in Kanälen vorkommen, stehen hier nicht. Du findest sie über die Suche nach Beiträgen.',
    es: 'Los hashtags que solo se usan en canales no aparecen aquí. Para encontrarlos, busca publicaciones.',
    fr: 'Les hashtags utilisés uniquement dans des canaux ne figurent pas ici. Pour les trouver, cherche des publications.',
    ja: 'チャンネルだけで使われているハッシュタグは、ここには表示されません。投稿を検索すると見つかります。',
    ar: 'لا تظهر هنا الوسوم المستخدمة في القنوات فقط. للعثور عليها، ابحث في المنشورات.',
  },
} as const satisfies Texts;
