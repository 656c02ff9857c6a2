import { render, type ComponentChildren } from 'preact';
import { Dialog } from './dialog.tsx';

/** Opens a dialog imperatively. Resolves to true when the content calls `done`, or false if it calls `cancel` or the user closes it. */
export function showDialog(title: string, renderContent: (done: () => void, cancel: () => void) => ComponentChildren): Promise<boolean> {
  const container = document.body.appendChild(document.createElement('div'));
  return new Promise((resolve) => {
    const end = (isDone: boolean) => () => {
      render(null, container);
      container.remove();
      resolve(isDone);
    };
    render(
      <Dialog title={title} onClose={end(false)}>
        {renderContent(end(true), end(false))}
      </Dialog>,
      container,
    );
  });
}
