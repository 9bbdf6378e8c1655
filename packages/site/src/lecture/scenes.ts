/** Reveals a drawn figure scene by scene. */

/** Gives the class `later` to all that follows a scene. The legend comes last, since "message lost" is a spoiler. */
export function markLaterScenes(drawing: Element, current: number, count: number): void {
  for (const group of drawing.querySelectorAll<SVGElement>("[data-scene], .legend"))
    group.classList.toggle("later", Number(group.dataset["scene"] ?? count - 1) > current);

  // A caption tells of a message when it's sent, and its arrow may belong to a later scene.
  for (const group of drawing.querySelectorAll<SVGElement>("[data-pending]"))
    group.setAttribute("display", Number(group.dataset["pending"]) === current ? "inline" : "none");
}
