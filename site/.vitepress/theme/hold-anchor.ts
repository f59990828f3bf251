// Diagrams, images and fonts change the height of a page after the browser has scrolled to a link's heading.
import { getScrollOffset, type Router } from 'vitepress';

const READER_EVENTS = ['wheel', 'touchmove', 'keydown', 'pointerdown'];

/** Keeps the target of a link at the top of the window, until the reader acts. */
export function holdAnchor(router: Router): void {
  let isHeld = true;
  // After Back, VitePress restores the position that the reader had left.
  router.onAfterRouteChange = () => void (isHeld = !history.state?.scrollPosition);
  for (const type of READER_EVENTS) addEventListener(type, () => (isHeld = false), { capture: true, passive: true });
  new ResizeObserver(() => isHeld && scrollToTarget()).observe(document.body);
}

function scrollToTarget(): void {
  const target = document.getElementById(decodeURIComponent(location.hash.slice(1)));
  if (target === null) return;
  const padding = parseFloat(getComputedStyle(target).paddingTop);
  scrollBy(0, target.getBoundingClientRect().top + padding - getScrollOffset());
}
