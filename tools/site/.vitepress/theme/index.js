import { useData } from 'vitepress';
import DefaultTheme from 'vitepress/theme';
import { h, onMounted, ref, watchEffect } from 'vue';
import './layout.css';

let diagrams = 0;

/** Loads Mermaid only on pages with a diagram, and redraws when the theme changes. */
const MermaidDiagram = {
  props: ['source'],
  setup(props) {
    const { isDark } = useData();
    const svg = ref('');
    onMounted(() =>
      watchEffect(async () => {
        const theme = isDark.value ? 'dark' : 'neutral';
        const { default: mermaid } = await import('mermaid');
        mermaid.initialize({ startOnLoad: false, theme, flowchart: { wrappingWidth: 400 } });
        svg.value = (await mermaid.render(`diagram-${diagrams++}`, props.source)).svg;
      }),
    );
    return () => h('div', { class: 'diagram', innerHTML: svg.value });
  },
};

export default {
  extends: DefaultTheme,
  enhanceApp: ({ app }) => void app.component('MermaidDiagram', MermaidDiagram),
};
