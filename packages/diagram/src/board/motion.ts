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
  readonly values: Record<string, number>;
  to: Values;
  isInScene: boolean;
}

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
    const isAnimating = this.step(Math.min(50, this.lastFrameTime ? now - this.lastFrameTime : 16));
    this.lastFrameTime = isAnimating ? now : 0;
    this.frame = isAnimating ? requestAnimationFrame((later) => this.onFrame(later)) : 0;
  }

  private step(ms: number): boolean {
    const fraction = 1 - Math.exp(-ms / this.pace);
    let isAnimating = false;

    for (const [key, { drawing, values, to, isInScene }] of this.sprites) {
      for (const [name, target] of Object.entries(to)) {
        const distance = target - values[name]!;
        const hasArrived = Math.abs(distance) < (name === "o" ? 0.01 : 0.2) || fraction === 1;
        values[name] = hasArrived ? target : values[name]! + distance * fraction;
        isAnimating ||= !hasArrived;
      }

      drawing.draw(values);
      if (isInScene || values["o"]! > 0.02) continue;
      drawing.element?.remove();
      this.sprites.delete(key);
    }
    return isAnimating;
  }
}
