import { t } from '../../../base/texts.ts';
import { PeoplePicker, type PeoplePickerProps } from '../../components/people-picker/people-picker.tsx';

export const othersMax = 7;

export function Recipients(props: Omit<PeoplePickerProps, 'label' | 'max'>) {
  return <PeoplePicker {...props} label={t('messages.recipients')} max={othersMax} />;
}
