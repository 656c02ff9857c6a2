import type { ComponentChildren, RefObject } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { withRealType } from './file-type.ts';
import { imageTypes } from './send-image.ts';

type OnFiles = (files: readonly File[]) => void;

/** Every chosen, pasted or dropped file passes through here, so the rest of the site can trust its type. */
const handOver = (files: readonly File[], onFiles: OnFiles): void => void Promise.all(files.map(withRealType)).then(onFiles);

interface FilePickerProps {
  readonly label: string;
  readonly class: string;
  readonly from?: 'one' | 'many' | 'camera';
  /** The content types and extensions to offer in addition to images. */
  readonly otherTypes?: readonly string[];
  readonly onFiles: OnFiles;
  readonly children: ComponentChildren;
}

/** A button that opens the file picker or the camera. */
export function FilePicker({ label, class: className, from = 'one', otherTypes = [], onFiles, children }: FilePickerProps) {
  const input = useRef<HTMLInputElement>(null);
  const onChange = () => {
    const files = [...input.current!.files!];
    // Reset the input, so that the same file can be chosen again.
    input.current!.value = '';
    if (files.length > 0) handOver(files, onFiles);
  };
  return (
    <>
      <button class={className} type="button" aria-label={label} title={label} onClick={() => input.current!.click()}>
        {children}
      </button>
      <input
        ref={input}
        type="file"
        hidden
        accept={from === 'camera' ? 'image/*' : [...imageTypes, ...otherTypes].join()}
        multiple={from === 'many'}
        capture={from === 'camera' ? 'environment' : undefined}
        onChange={onChange}
      />
    </>
  );
}

export function handlePastedFiles(event: ClipboardEvent, onFiles: OnFiles): void {
  const data = event.clipboardData;
  if (!data?.files.length) return;
  // Office apps copy an image of the text along with the text itself.
  if (data.types.includes('text/html') && data.getData('text/plain').trim() !== '' && !data.types.includes('text/uri-list')) return;
  event.preventDefault();
  handOver([...data.files], onFiles);
}

/** Accepts files dropped anywhere in the window, unless a dialog covers `form`. Returns true during a drag. */
export function useDrop(form: RefObject<HTMLElement | null>, onFiles: OnFiles): boolean {
  const [isDragging, setDragging] = useState(false);
  const latest = useRef(onFiles);
  latest.current = onFiles;
  useEffect(() => {
    const controller = new AbortController();
    const onDrag = (event: DragEvent) => {
      const isCovered = document.querySelector('dialog[open]') !== form.current?.closest('dialog');
      if (isCovered || !event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      setDragging(event.type === 'dragover' || (event.type === 'dragleave' && event.relatedTarget !== null));
      if (event.type === 'drop') handOver([...event.dataTransfer.files], latest.current);
    };
    for (const type of ['dragover', 'dragleave', 'drop'] as const) addEventListener(type, onDrag, { signal: controller.signal });
    return () => controller.abort();
  }, [form]);
  return isDragging;
}

/** Returns an object URL for the file, and revokes it on unmount. */
export function useObjectUrl(file: Blob | undefined): string | undefined {
  const [url, setUrl] = useState<string>();
  useEffect(() => {
    const created = file && URL.createObjectURL(file);
    setUrl(created);
    return () => void (created && URL.revokeObjectURL(created));
  }, [file]);
  return url;
}
