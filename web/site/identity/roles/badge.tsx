import { t } from '../../../base/texts.ts';
import './badge.css';

export function RoleBadge({ of }: { readonly of: 'OPERATOR' | 'MODERATOR' }) {
  return <strong class="role-badge">{of === 'OPERATOR' ? t('moderation.operator') : t('moderation.moderator')}</strong>;
}
