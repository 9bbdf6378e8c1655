/** The buttons in a lesson's text that open the editor. Nothing of the workbench is loaded until one is clicked. */
import { defineAsyncComponent, defineComponent, h, onMounted, shallowRef } from "vue";
import { loadChunk, loadFailedMessage, wasReloadedFor } from "../page/lazy-load.ts";
import { showEditor, splitViewFailed, wantsEditor } from "./lesson-view.ts";

/** Each kind of button: its label, and the text beside it. */
const offers = {
  task: ["Write it here", "Your code is graded in your browser, just as it is on the command line."],
  copy: ["Break a copy here", "Your own files won't change."],
  broken: ["Open this protocol", "Fix its code so that this run can't happen."],
  spoiler: ["Open this protocol", "Spoiler: this is the solution with one bug added, so write your own first."],
} as const;

interface Offer {
  readonly exercise: string;
  readonly offer: keyof typeof offers;
  readonly experiment?: string;
  /** The file that a copy opens with. */
  readonly file?: string;
}

/** A button that opens the split view or, for an experiment, turns into a workbench in place. */
export const LessonWorkbench = defineComponent(
  ({ exercise, experiment, offer, file }: Offer) => {
    // A page opened from disk can't load the workers.
    const isServed = shallowRef(false);
    const inlineWorkbench = shallowRef<ReturnType<typeof lazyWorkbench>>();

    const open = () => {
      if (experiment === undefined) showEditor();
      else inlineWorkbench.value = lazyWorkbench(exercise, experiment, file);
    };

    onMounted(() => {
      isServed.value = location.protocol !== "file:";
      if (experiment !== undefined && wasReloadedFor(chunkName(exercise, experiment))) open();
    });

    const render = () => {
      if (inlineWorkbench.value) return h(inlineWorkbench.value);
      if (experiment === undefined && wantsEditor.value && splitViewFailed.value) return h(LoadFailed);
      const [button, note] = offers[offer];
      return h("p", { class: "open-workbench" }, [h("button", { type: "button", onClick: open }, button), ` ${note}`]);
    };

    // The split view copies these elements, and finds the originals by their attributes.
    const attributes = experiment === undefined ? { class: "opens-task" } : { "data-experiment": experiment };
    // The prerendered page reserves the space, or else a link to an anchor below would land too high.
    return () => h("div", { ...attributes, style: isServed.value ? undefined : "visibility:hidden" }, [render()]);
  },
  { props: ["exercise", "experiment", "offer", "file"] },
);

function lazyWorkbench(exercise: string, experiment: string, file: string | undefined) {
  return defineAsyncComponent({
    loader: () =>
      loadChunk(chunkName(exercise, experiment), async () => {
        const [{ default: component }, { openWorkbench }] = await Promise.all([
          import("../workbench/workbench-panel.vue"),
          import("../workbench/workbench.ts"),
        ]);
        const bench = await openWorkbench(exercise, experiment, file);
        return () => h(component, { bench });
      }),
    loadingComponent: () => h("p", { role: "status" }, "Loading the workbench…"),
    delay: 0,
    errorComponent: LoadFailed,
  });
}

function chunkName(exercise: string, experiment: string): string {
  return `${exercise}:${experiment}`;
}

/** Shown instead of a chunk that failed to load. */
export function LoadFailed() {
  return h("p", { role: "alert", class: "open-workbench" }, [
    `${loadFailedMessage}. Your files are saved. `,
    h("button", { type: "button", onClick: () => location.reload() }, "Reload the page"),
  ]);
}
