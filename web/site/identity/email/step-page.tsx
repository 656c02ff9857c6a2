import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Avatar } from '../../../ui/avatar.tsx';
import { forgetViewer, formerViewer } from '../../model/viewer.ts';
import { useTitle } from '../../components/page-header.tsx';
import '../accounts/login.css';
import './email.css';

/** The layout for a step of password reset or email confirmation. */
export function StepPage({
  title,
  handle = '',
  children,
}: {
  readonly title: string;
  readonly handle?: string;
  readonly children: ComponentChildren;
}) {
  const page = useRef<HTMLDivElement>(null);
  useTitle(title);
  useLayoutEffect(() => {
    (page.current!.querySelector<HTMLElement>('input:not([readonly])') ?? page.current!.querySelector('h1'))!.focus();
  }, [title]);

  return (
    <div class="login-page recovery-page" ref={page}>
      <div>
        <Avatar handle={handle} size="l" />
        <h1 tabIndex={-1}>{title}</h1>
        {children}
      </div>
    </div>
  );
}

/** Suppresses the dialog for an ended session, which would take the focus and ask for the password that was lost. */
export function useForgetEndedSession(): void {
  const hasEnded = formerViewer.value !== undefined;
  useLayoutEffect(() => {
    if (hasEnded) forgetViewer();
  }, [hasEnded]);
}
