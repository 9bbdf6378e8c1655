#!/usr/bin/env node
// Runs a node of the store of exercise 05, as the file for `maelstrom test --bin`. It is one process, so that a kill
// ends the whole node.
import { loadSource } from "@workbook/launcher";

await loadSource(new URL("../src/maelstrom/node-main.ts", import.meta.url));
