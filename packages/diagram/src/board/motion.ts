/** Keyed animation with exponential easing. A new sprite starts at a given origin, and a removed one fades out. */

/** A sprite's animated values, by name. `o` is its opacity. */
export type Values<Name extends string = string> = Readonly<Record<Name, number>>;

/** How to draw a sprite from the values with these names. */
export interface Drawing<Name extends string = string> {
  /** Absent if the sprite only moves elements that outlive it. */
  readonly element?: HTMLElement | SVGElement;
  draw(values: Values<Name | "o">): void;
}

interface Sprite {
  readonly drawing: Drawing;
  readonly values: Record<string, number> & { o: number };
  to: Values;
  isInScene: boolean;
}

/** The assumed duration of an animation's first frame, and the most that a late frame counts for. */
const frameMs = { first: 16, max: 50 };
/** A value snaps to its target once it's this close. */
const snapDistance = { opacity: 0.01, other: 0.2 };
/** A sprite that has left the scene is removed once it has faded to this opacity. */
const invisibleOpacity = 0.02;

/** Animates all sprites of a board. */
export class Motion {
  private readonly sprites = new Map<string, Sprite>();
  private readonly reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
  private frame = 0;
  private lastFrameTime = 0;
  /** The time constant of the easing: in this many milliseconds, a sprite covers about two thirds of the distance. */
  pace = 110;

  /** Starts a new scene. Sprites that aren't `put` into it fade out. */
  begin(): void {
    for (const sprite of this.sprites.values()) sprite.isInScene = false;
  }

  /**
   * Sets a sprite's target, and creates the sprite if it is new.
   * @param from where a new sprite starts
   */
  put<Name extends string, D extends Drawing<Name>>(key: string, to: Values<Name>, from: Values, make: () => D): D {
    const existing = this.sprites.get(key);
    const sprite: Sprite = existing ?? { drawing: make(), values: { o: 0, ...to, ...from }, to, isInScene: true };
    if (!existing) this.sprites.set(key, sprite);
    sprite.to = { o: 1, ...to };
    sprite.isInScene = true;
    sprite.drawing.element?.removeAttribute("inert");
    return sprite.drawing as D;
  }

  at(key: string): Values | undefined {
    return this.sprites.get(key)?.values;
  }

  /** Ends the scene and starts animating. */
  end(): void {
    for (const sprite of this.sprites.values()) {
      if (sprite.isInScene) continue;
      sprite.to = { ...sprite.to, o: 0 };
      sprite.drawing.element?.setAttribute("inert", "");
    }

    if (this.reducedMotion.matches) this.step(Number.POSITIVE_INFINITY);
    else this.frame ||= requestAnimationFrame((now) => this.onFrame(now));
  }

  stop(): void {
    cancelAnimationFrame(this.frame);
  }

  private onFrame(now: number): void {
    const elapsedMs = this.lastFrameTime ? now - this.lastFrameTime : frameMs.first;
    const isAnimating = this.step(Math.min(frameMs.max, elapsedMs));
    this.lastFrameTime = isAnimating ? now : 0;
    this.frame = isAnimating ? requestAnimationFrame((later) => this.onFrame(later)) : 0;
  }

  /** Advances every sprite, and returns whether any is still moving. */
  private step(ms: number): boolean {
    const fraction = 1 - Math.exp(-ms / this.pace);
    let isAnimating = false;

    for (const [key, { drawing, values, to, isInScene }] of this.sprites) {
      for (const [name, target] of Object.entries(to)) {
        const value = values[name]!;
        const distance = target - value;
        const tolerance = name === "o" ? snapDistance.opacity : snapDistance.other;
        const hasArrived = Math.abs(distance) < tolerance || fraction === 1;
        values[name] = hasArrived ? target : value + distance * fraction;
        isAnimating ||= !hasArrived;
      }

      drawing.draw(values);
      if (isInScene || values.o > invisibleOpacity) continue;
      drawing.element?.remove();
      this.sprites.delete(key);
    }
    return isAnimating;
  }
}
