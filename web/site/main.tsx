import { render } from 'preact';
import '../base/base.css';
import { allowTranslators } from '../base/translators.ts';
import '../parts/controls.css';
import { App } from './app.tsx';
import { startPhone } from './phone/phone.ts';
import { theme } from './theme.ts';

theme.subscribe((chosen) => void (document.documentElement.dataset['theme'] = chosen));

// What was shown as long as the scripts were on their way.
document.querySelector('.plain')?.remove();
const root = document.getElementById('app')!;
render(<App />, root);
allowTranslators(root);
startPhone();
