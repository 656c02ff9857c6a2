import type { ComponentChildren, RefObject } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { pictureTypes } from './send-picture.ts';

type OnFiles = (files: readonly File[]) => void;

interface FilePickerProps {
  readonly label: string;
  readonly class: string;
  readonly from?: 'one' | 'many' | 'camera';
  readonly onFiles: OnFiles;
  readonly children: ComponentChildren;
}

/** A button that opens the files of the device, or its camera. */
export function FilePicker({ label, class: looks, from = 'one', onFiles, children }: FilePickerProps) {
  const input = useRef<HTMLInputElement>(null);
  const onChange = () => {
    const files = [...input.current!.files!];
    // The same file may be chosen again.
    input.current!.value = '';
    if (files.length > 0) onFiles(files);
  };
  return (
    <>
      <button class={looks} type="button" aria-label={label} title={label} onClick={() => input.current!.click()}>
        {children}
      </button>
      <input
        ref={input}
        type="file"
        hidden
        accept={from === 'camera' ? 'image/*' : pictureTypes.join()}
        multiple={from === 'many'}
        capture={from === 'camera' ? 'environment' : undefined}
        onChange={onChange}
      />
    </>
  );
}

export function takePasted(event: ClipboardEvent, onFiles: OnFiles): void {
  const data = event.clipboardData;
  if (!data?.files.length) return;
  // Office programs put a picture of the text beside the text.
  if (data.types.includes('text/html') && data.getData('text/plain').trim() !== '' && !data.types.includes('text/uri-list')) return;
  event.preventDefault();
  onFiles([...data.files]);
}

/** Takes files that are dropped anywhere in the window, unless a dialog covers `form`. True while some are held above it. */
export function useDrop(form: RefObject<HTMLElement | null>, onFiles: OnFiles): boolean {
  const [isAbove, setAbove] = useState(false);
  const latest = useRef(onFiles);
  latest.current = onFiles;
  useEffect(() => {
    const stop = new AbortController();
    const onDrag = (event: DragEvent) => {
      const isCovered = document.querySelector('dialog[open]') !== form.current?.closest('dialog');
      if (isCovered || !event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      setAbove(event.type === 'dragover' || (event.type === 'dragleave' && event.relatedTarget !== null));
      if (event.type === 'drop') latest.current([...event.dataTransfer.files]);
    };
    for (const type of ['dragover', 'dragleave', 'drop'] as const) addEventListener(type, onDrag, { signal: stop.signal });
    return () => stop.abort();
  }, [form]);
  return isAbove;
}

/** An address that shows the file as long as the component is there. */
export function useObjectUrl(file: Blob | undefined): string | undefined {
  const [address, setAddress] = useState<string>();
  useEffect(() => {
    const made = file && URL.createObjectURL(file);
    setAddress(made);
    return () => void (made && URL.revokeObjectURL(made));
  }, [file]);
  return address;
}
