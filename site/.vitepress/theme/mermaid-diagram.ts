// Draws a `mermaid` block in the browser. Only pages with a diagram load Mermaid.
// Vite returns the address of the file, and doesn't spend a minute bundling it.
import mermaidUrl from '@mermaid-js/tiny/dist/mermaid.tiny.js?url';
import { useData } from 'vitepress';
import { defineComponent, h, onMounted, ref, type VNode, watch } from 'vue';

interface Mermaid {
  initialize(config: Record<string, unknown>): void;
  render(id: string, source: string): Promise<{ svg: string }>;
}

declare global {
  interface Window {
    mermaid: Mermaid;
  }
}

let loading: Promise<Mermaid> | undefined;
let drawings = 0;

function loadMermaid(): Promise<Mermaid> {
  loading ??= new Promise((resolve, reject) => {
    const script = document.createElement('script');
    script.src = mermaidUrl;
    script.onload = () => resolve(window.mermaid);
    script.onerror = () => reject(new Error(`Could not load ${mermaidUrl}.`));
    document.head.append(script);
  });
  return loading;
}

async function drawSvg(source: string, isDark: boolean): Promise<string> {
  const mermaid = await loadMermaid();
  mermaid.initialize({
    startOnLoad: false,
    suppressErrorRendering: true,
    theme: isDark ? 'dark' : 'neutral',
    flowchart: { rankSpacing: 30, padding: 8, wrappingWidth: 140 },
  });
  const { svg } = await mermaid.render(`mermaid-${drawings++}`, source);
  return svg;
}

/** A wide diagram shrinks to this part of its size, and then scrolls, so that its labels stay legible. */
const SMALLEST_SCALE = 0.75;

function showSvg(svg: string): VNode {
  const width = Number(/viewBox="\S+ \S+ (\S+)/.exec(svg)?.[1]);
  return h('div', { innerHTML: svg, style: { minWidth: `${width * SMALLEST_SCALE}px` } });
}

/** Shows the source of the diagram until it is drawn, and if that fails. The prop is encoded as a part of a URL. */
export const MermaidDiagram = defineComponent(
  (props: { source: string }) => {
    const { isDark } = useData();
    const source = decodeURIComponent(props.source);
    const svg = ref<string>();
    const isBusy = ref(true);

    async function draw(): Promise<void> {
      try {
        svg.value = await drawSvg(source, isDark.value);
      } finally {
        isBusy.value = false;
      }
    }
    onMounted(draw);
    watch(isDark, draw);

    return () =>
      h('figure', { 'class': 'diagram', 'aria-busy': isBusy.value }, [
        svg.value === undefined ? h('pre', source) : showSvg(svg.value),
      ]);
  },
  { props: ['source'] },
);
