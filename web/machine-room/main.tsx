import { render } from 'preact';
import '../base/base.css';
import { allowTranslators } from '../base/translators.ts';
import { t } from '../base/texts.ts';
import '../parts/controls.css';
import './room.css';
import { Room } from './room.tsx';

document.title = `${t('Machine room')} · Starling`;
const root = document.getElementById('app')!;
render(<Room />, root);
allowTranslators(root);
