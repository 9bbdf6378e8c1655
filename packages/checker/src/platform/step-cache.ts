/**
 * Memoizes steps in a trie of inputs. Shrinking gives a node the same inputs again and again, and loading its packages
 * costs far more than its steps, so a node only starts once it gets an input that the trie lacks.
 */
import type { Input, LiveStep } from "@workbook/harness";

export interface LiveNode {
  step(input: Input): Promise<LiveStep>;
  close(): void;
}

type Trie = Map<string, { readonly step: LiveStep; readonly next: Trie }>;

const maxSteps = 50_000;

export class StepCache {
  private readonly root: Trie = new Map();
  private size = 0;

  /** @param node an incarnation that hasn't started */
  wrap(id: string, node: LiveNode & { readonly clockReads: number }): LiveNode {
    if (this.size > maxSteps) {
      this.root.clear();
      this.size = 0;
    }

    let trie = this.root;
    const skipped: Input[] = [];
    const step = async (input: Input) => {
      const key = JSON.stringify([id, { ...input, at: undefined }]);
      const timedKey = `${key}${input.at}`;
      let entry = trie.get(key) ?? trie.get(timedKey);

      if (entry) {
        skipped.push(input);
      } else {
        for (const earlier of skipped.splice(0)) await node.step(earlier);
        const { clockReads } = node;
        entry = { step: await node.step(input), next: new Map() };
        const dependsOnTime = input.kind === "start" || node.clockReads > clockReads;
        trie.set(dependsOnTime ? timedKey : key, entry);
        this.size++;
      }

      trie = entry.next;
      return entry.step;
    };
    return { step, close: () => node.close() };
  }
}
