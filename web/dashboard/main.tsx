import { render } from 'preact';
import '../base/base.css';
import { allowTranslators } from '../base/translators.ts';
import { loadAllTexts, t } from '../base/texts.ts';
import '../ui/controls.css';
import './dashboard.css';

// The dashboard calls `t` in constants, so translations must load first.
await loadAllTexts();
const { Dashboard } = await import('./dashboard.tsx');

document.title = `${t('dashboard.title')} · Starling`;
const root = document.getElementById('app')!;
render(<Dashboard />, root);
allowTranslators(root);
