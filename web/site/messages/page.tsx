import { place } from '../router.ts';
import { ConversationPage } from './conversation.tsx';
import { Inbox } from './inbox.tsx';
import './messages.css';

/** `/messages`, `/messages/ID` and `/messages/with?people=ada,bob`. */
export function MessagesPage() {
  const { path, query, key } = place.value;
  const [, , id] = path.split('/');
  if (id === undefined) return <Inbox />;
  return <ConversationPage key={key} named={id === 'with' ? { with: query.get('people')?.split(',') ?? [] } : { id }} />;
}
