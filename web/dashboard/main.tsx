import { render } from 'preact';
import '../base/base.css';
import { allowTranslators } from '../base/translators.ts';
import { loadAllTexts, t } from '../base/texts.ts';
import '../ui/controls.css';
import './dashboard.css';

// The room has texts in constants, so they come first.
await loadAllTexts();
const { Dashboard } = await import('./dashboard.tsx');

document.title = `${t('dashboard.title')} · Starling`;
const root = document.getElementById('app')!;
render(<Dashboard />, root);
allowTranslators(root);
