/** Measures how much of a run is on screen, without scrolling. */

export interface OnScreen {
  readonly isButtonInView: boolean;
  /** The numbers of the events in view, with 0 for the start. Absent if the open tab has no board. */
  readonly events?: readonly number[];
}

/** Runs in the page. */
export function measureScreen(): OnScreen {
  const isWithin = (inner: Element, ...outers: readonly Element[]) => {
    const box = inner.getBoundingClientRect();
    const edges = outers.map((outer) => outer.getBoundingClientRect());
    return box.height > 0 && edges.every(({ top, bottom }) => box.top > top - 1 && box.bottom < bottom + 1);
  };
  const screen = document.querySelector(".lesson")!;
  const isButtonInView = isWithin(screen.querySelector("button.next")!, screen);
  const pane = [...screen.querySelectorAll(".pane")].find((one) => one.checkVisibility())!;
  const view = pane.querySelector(".room > *")?.shadowRoot?.querySelector(".window");
  if (!view) return { isButtonInView };

  const namesBottom = view.shadowRoot!.querySelector(".heads")!.getBoundingClientRect().bottom;
  const rows = [...view.shadowRoot!.querySelectorAll(".row:not([inert])")];
  const inView = rows.filter((row) => isWithin(row, view, pane) && row.getBoundingClientRect().top > namesBottom - 1);
  return { isButtonInView, events: inView.map((row) => Number(row.querySelector("b")!.textContent)) };
}
