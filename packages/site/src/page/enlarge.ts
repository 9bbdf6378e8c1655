/** Opens a page's pictures in the lecture view, which is loaded on first use. */
import { loadChunk, loadFailedMessage } from "./lazy-load.ts";

/** Listens on the document, which outlives client-side navigation. */
export function enlargePictures(): void {
  const open = (event: Event) => {
    const { target } = event;
    const isPicture = target instanceof Element && target.matches(".picture, .picture > img, .vp-doc td > img");
    const picture = isPicture && (target.querySelector("img") ?? target);
    if (!(picture instanceof HTMLImageElement)) return;

    event.preventDefault();
    void enlarge(picture.src);
  };

  document.addEventListener("click", open);
  document.addEventListener("keydown", (event) => {
    if (event.key === "Enter") open(event);
  });
}

/** @param start the scene to start at, or "events" for nothing but the picture's run */
export async function enlarge(src: string, start: number | "events" = 0): Promise<void> {
  const lecture = await loadChunk("lecture", () => import("../lecture/lecture.ts")).catch(() => undefined);
  if (lecture) await lecture.openLecture(src, start);
  else alert(`${loadFailedMessage}.`);
}
