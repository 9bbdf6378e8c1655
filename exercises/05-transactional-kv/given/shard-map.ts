/** The placement of keys on shards. */
import { lookalike, type NodeId } from "@workbook/harness";

/** The keys of each shard. */
export type ShardMap = Readonly<Record<NodeId, readonly string[]>>;

/**
 * Keys x and z are on shard A, and key y is on shard B. So a transaction can use one shard or both, and two keys of one
 * shard.
 */
export const twoShards: ShardMap = { A: ["x", "z"], B: ["y"] };

/** Makes `count` shards, A, B, and so on, with `keysEach` keys each. */
export function manyShards(count: number, keysEach: number): ShardMap {
  const keys = (shard: string) => Array.from({ length: keysEach }, (_, index) => `${shard.toLowerCase()}${index + 1}`);
  const names = Array.from({ length: count }, (_, index) => String.fromCharCode(65 + index));
  return Object.fromEntries(names.map((shard) => [shard, keys(shard)]));
}

/** A node name that's easy to confuse with its neighbors' names. It has only letters, digits and dots. */
export function lookalikeNode(stem: string, index: number): NodeId {
  return encodeURIComponent(lookalike(stem, index)).replace(/[-%]/g, ".");
}

/** Makes `count` shards with `keysEach` keys each. The shards and keys have confusable names. */
export function lookalikeShards(count: number, keysEach: number): ShardMap {
  const keys = (shard: number) => Array.from({ length: keysEach }, (_, key) => lookalike("k", shard * keysEach + key));
  return Object.fromEntries(Array.from({ length: count }, (_, shard) => [lookalikeNode("s", shard), keys(shard)]));
}

/** The shard that holds a key. */
export function shardOf(shards: ShardMap, key: string): NodeId {
  const found = Object.entries(shards).find(([, keys]) => keys.includes(key));
  if (!found) throw new Error(`no shard holds ${key}`);

  const [shard] = found;
  return shard;
}
