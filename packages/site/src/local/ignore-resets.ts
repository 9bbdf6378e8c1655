/**
 * A Vite plugin that keeps a development server running when a visitor resets a WebSocket. Node.js hands over an upgraded
 * socket without a listener for errors, and Vite adds one only if the socket is for its own path.
 */
import type { Plugin } from "vitepress";

export const ignoreResets: Plugin = {
  name: "ignore-resets",
  configureServer({ httpServer }) {
    httpServer?.on("upgrade", (_request, socket) => socket.on("error", () => {}));
  },
};
