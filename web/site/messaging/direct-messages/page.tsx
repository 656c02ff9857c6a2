import { useEffect } from 'preact/hooks';
import { route } from '../../navigation/router.ts';
import { ConversationPage } from './conversation.tsx';
import { Inbox } from './inbox.tsx';
import { deliverAll } from './unsent.ts';
import './messages.css';

/** `/messages`, `/messages/ID` and `/messages/with?people=ada,bob`. */
export function MessagesPage() {
  const { path, query, key } = route.value;
  // Another tab may have been closed before it could send its message.
  useEffect(() => void deliverAll(), [key]);
  const [, , id] = path.split('/');
  if (id === undefined) return <Inbox />;
  return <ConversationPage key={key} target={id === 'with' ? { with: query.get('people')?.split(',') ?? [] } : { id }} />;
}
