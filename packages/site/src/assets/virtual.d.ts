/** The modules that `build/plugin.ts` generates. Each maps names to the URLs of compressed assets. */
declare module "virtual:workbench/*" {
  const urls: Readonly<Record<string, string>>;
  export default urls;
  /** The size of all its assets, or 0 if they are built on demand. Not every host sends a `Content-Length`. */
  export const totalBytes: number;
}
