import PhotoSwipe from 'photoswipe';
import { registerOverlay } from '../../../base/overlays.ts';
import { t } from '../../../base/texts.ts';
import type { Media } from '../../model/fragments.generated.ts';
import 'photoswipe/style.css';
import './full-size.css';

/** Opens the full-screen image viewer, zooming out of the clicked tile. Only the first images have `tiles`. This module is loaded on the first click. */
export function showFullSize(media: readonly Media[], index: number, tiles: readonly HTMLElement[]): void {
  if (document.querySelector('.full-size')) return;
  // A native modal dialog stacks above other dialogs and traps focus.
  const dialog = Object.assign(document.createElement('dialog'), {
    className: 'full-size',
    dir: 'ltr',
    ariaLabel: t('media.viewer'),
  });
  const caption = Object.assign(document.createElement('p'), {
    className: 'pswp__hide-on-close',
    dir: 'auto',
    tabIndex: 0,
    ariaLive: 'polite',
  });
  document.body.append(dialog);
  dialog.showModal();

  const viewer = new PhotoSwipe({
    dataSource: media.map(({ url, previewUrl, width, height, description }, at) => ({
      src: url,
      msrc: previewUrl,
      width,
      height: heightAt(width, tiles[at]) ?? height,
      alt: description || t('media.undescribed'),
      ...(tiles[at] && { element: tiles[at] }),
      thumbCropped: true,
    })),
    index,
    appendToEl: dialog,
    bgOpacity: 1,
    loop: false,
    wheelToZoom: true,
    trapFocus: false,
    returnFocus: false,
    closeTitle: t('common.close'),
    zoomTitle: t('media.zoom'),
    arrowPrevTitle: t('media.previous'),
    arrowNextTitle: t('media.next'),
    errorMsg: t('media.loadFailed'),
    paddingFn: (_size, _data, at) => ({ top: 0, left: 0, right: 0, bottom: media[at]?.description ? 56 : 0 }),
  });
  // PhotoSwipe ignores `close` during its opening animation.
  const close = () => (viewer.opener.isOpen ? viewer.close() : viewer.on('bindEvents', () => setTimeout(() => viewer.close())));
  const unregister = registerOverlay(close);
  dialog.addEventListener('close', close);
  // Scroll long alt text instead of zooming or panning the image.
  caption.addEventListener('wheel', (event) => event.stopPropagation(), { passive: true });
  caption.addEventListener('keydown', (event) => ['ArrowUp', 'ArrowDown'].includes(event.key) && event.stopPropagation());
  viewer.addFilter('placeholderSrc', (_, { data }) => data.msrc ?? false);
  viewer.on('change', () => (caption.textContent = media[viewer.currIndex]!.description));
  viewer.on('destroy', () => {
    unregister();
    dialog.close();
    dialog.remove();
    (tiles[viewer.currIndex] ?? tiles.at(-1))?.focus({ preventScroll: true });
  });
  viewer.init();
  viewer.element!.removeAttribute('role');
  viewer.element!.append(caption);
  viewer.element!.focus();
}

/** Some servers do not state the size of an image, so the loaded preview is the better source for its proportions. */
function heightAt(width: number, tile: HTMLElement | undefined): number | undefined {
  const preview = tile?.querySelector('img');
  return preview?.naturalWidth ? Math.round((width * preview.naturalHeight) / preview.naturalWidth) : undefined;
}
