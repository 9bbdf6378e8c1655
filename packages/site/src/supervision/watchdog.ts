/**
 * A watchdog timer that counts ticks instead of reading a clock. A laptop that sleeps or a page that freezes for an
 * hour costs one tick, and a hidden tab, whose workers the browser may suspend, costs none.
 */

export class Watchdog {
  private silentSeconds = 0;
  private readonly timer: ReturnType<typeof setInterval>;

  /** @param onTimeout is called once, after `limitSeconds` without a call to `feed` */
  constructor(limitSeconds: number, onTimeout: () => void) {
    this.timer = setInterval(() => {
      // Workers have no document.
      if (globalThis.document?.hidden) return;
      if (++this.silentSeconds < limitSeconds) return;

      this.stop();
      onTimeout();
    }, 1_000);
  }

  feed(): void {
    this.silentSeconds = 0;
  }

  stop(): void {
    clearInterval(this.timer);
  }
}
