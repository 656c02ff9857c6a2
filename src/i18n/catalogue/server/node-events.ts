import type { Texts } from '../../text.ts';

export const nodeEventTexts = {
  'nodeEvent.joined': {
    en: '{node} joined',
    de: '{node} ist beigetreten',
    es: '{node} se ha unido',
    fr: '{node} a rejoint le cluster',
    ja: '{node} が参加しました',
    ar: 'انضمت العقدة {node}',
  },
  'nodeEvent.stopped': {
    en: '{node} stopped',
    de: '{node} wurde beendet',
    es: '{node} se ha detenido',
    fr: '{node} s’est arrêté',
    ja: '{node} が停止しました',
    ar: 'توقفت العقدة {node}',
  },
  'nodeEvent.unresponsive': {
    en: '{node} stopped responding',
    de: '{node} antwortet nicht mehr',
    es: '{node} ha dejado de responder',
    fr: '{node} ne répond plus',
    ja: '{node} が応答しなくなりました',
    ar: 'توقفت العقدة {node} عن الاستجابة',
  },
  'nodeEvent.serving': {
    en: '{node} is serving {shards} shards',
    de: '{node} bedient {shards} Shards',
    es: '{node} atiende {shards} shards',
    fr: '{node} gère {shards} shards',
    ja: '{node} が{shards}個のシャードを担当しています',
    ar: 'تخدم العقدة {node} أجزاءً عددها {shards}',
  },
  'nodeEvent.stoppedWithShards': {
    en: '{node} stopped: its {shards} shards are moving to other nodes',
    de: '{node} wurde beendet: Andere Knoten übernehmen die {shards} Shards',
    es: '{node} se ha detenido: sus {shards} shards pasan a otros nodos',
    fr: '{node} s’est arrêté : ses {shards} shards passent à d’autres nœuds',
    ja: '{node} が停止しました。{shards}個のシャードを他のノードへ移動しています',
    ar: 'توقفت العقدة {node}: تنتقل أجزاؤها ({shards}) إلى عقد أخرى',
  },
  'nodeEvent.unresponsiveWithShards': {
    en: '{node} stopped responding: its {shards} shards are moving to other nodes',
    de: '{node} antwortet nicht mehr: Andere Knoten übernehmen die {shards} Shards',
    es: '{node} ha dejado de responder: sus {shards} shards pasan a otros nodos',
    fr: '{node} ne répond plus : ses {shards} shards passent à d’autres nœuds',
    ja: '{node} が応答しなくなりました。{shards}個のシャードを他のノードへ移動しています',
    ar: 'توقفت العقدة {node} عن الاستجابة: تنتقل أجزاؤها ({shards}) إلى عقد أخرى',
  },
} as const satisfies Texts;
